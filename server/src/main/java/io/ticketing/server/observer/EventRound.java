package io.ticketing.server.observer;

import io.ticketing.observer.proto.EventBatch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The events of one tick. Subscribers that stand at the same place and select the same get the same bytes, which are made once, and
 * all share one allowance: the cost to the server grows neither with their number nor with its load. On the observers' loop only.
 */
final class EventRound {
    private static final int BATCH_EVENTS = 1_000;
    private static final int BATCHES_FOR_ALL = 16;

    private final EventRing ring;
    private final EventTranslator translator;
    private final long oldest;
    private final long newest;
    private final int batchesForEach;
    private final boolean isOverloaded;
    private final Map<Start, Slice> slices = new HashMap<>();

    private record Start(long sequence, EventSelection selection) {}

    /**
     * Events that were read without a gap, from {@code first} to before {@code next}.
     *
     * @param encoded an {@link EventBatch} of nothing but those that are selected
     */
    @SuppressWarnings(
            "ArrayRecordComponent") // Never compared or changed, and a ByteString would be copied for each subscriber.
    record Slice(long first, long next, byte[] encoded) {}

    /** @param newestBefore the number of the newest event a tick before */
    EventRound(EventRing ring, EventTranslator translator, int subscribers, long newestBefore) {
        this.ring = ring;
        this.translator = translator;
        this.oldest = ring.oldest();
        this.newest = ring.published();
        this.batchesForEach = Math.ceilDiv(BATCHES_FOR_ALL, Math.max(1, subscribers));
        this.isOverloaded = newest - newestBefore > (long) batchesForEach * BATCH_EVENTS;
    }

    /** The number of its first event. */
    long oldest() {
        return oldest;
    }

    /** The number of its last event. */
    long newest() {
        return newest;
    }

    /** Whether more has happened in this tick than a subscriber gets in one. */
    boolean isOverloaded() {
        return isOverloaded;
    }

    /** Whether a subscriber who stands here misses events and cannot catch up. */
    boolean overruns(long sequence) {
        return isOverloaded && sequence < oldest;
    }

    /** How many batches a subscriber gets who stands here. One who is overrun gains little from more than one. */
    int batchesFrom(long sequence) {
        return overruns(sequence) ? 1 : batchesForEach;
    }

    /** From this event on, or from the oldest that is left. */
    Slice sliceFrom(long sequence, EventSelection selection) {
        return slices.computeIfAbsent(new Start(Math.max(sequence, oldest), selection), this::read);
    }

    /** Takes all entries before it translates one, since the lock loop is about to overwrite the oldest. */
    private Slice read(Start start) {
        List<RingEntry> entries = new ArrayList<>();
        long next = start.sequence();
        for (; next <= newest && entries.size() < BATCH_EVENTS; next++) {
            RingEntry entry = ring.read(next);
            if (entry != null) {
                entries.add(entry);
            } else if (!entries.isEmpty()) {
                break;
            }
        }
        EventBatch.Builder batch = EventBatch.newBuilder();
        entries.stream()
                .map(translator::translate)
                .filter(start.selection()::passes)
                .forEach(batch::addEvents);
        return new Slice(next - entries.size(), next, batch.build().toByteArray());
    }
}
