package io.ticketing.server.observer;

import io.ticketing.observer.proto.EventBatch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Encodes the events that are sent to subscribers in one tick. Subscribers that need the same events share the same
 * encoded bytes, and the number of batches per tick is limited for all subscribers together. This bounds the server's
 * work, regardless of its load and the number of subscribers. Use it only on the observer port's thread.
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
     * Consecutive events, from {@code first} (inclusive) to {@code next} (exclusive).
     *
     * @param encoded an encoded {@link EventBatch} that contains only the events that match the filter
     */
    // The array is never compared or changed, and a ByteString would be copied for each subscriber.
    @SuppressWarnings("ArrayRecordComponent")
    record Slice(long first, long next, byte[] encoded) {}

    /**
     * Prepares to send the events that the ring buffer contains now.
     *
     * @param newestBefore the sequence number of the newest event when events were last due to be sent
     */
    EventRound(EventRing ring, EventTranslator translator, int subscribers, long newestBefore) {
        this.ring = ring;
        this.translator = translator;
        this.oldest = ring.oldest();
        this.newest = ring.published();
        this.batchesForEach = Math.ceilDiv(BATCHES_FOR_ALL, Math.max(1, subscribers));
        this.isOverloaded = newest - newestBefore > (long) batchesForEach * BATCH_EVENTS;
    }

    /** Returns the sequence number of the oldest event that was in the ring buffer when this object was created. */
    long oldest() {
        return oldest;
    }

    /** Returns the sequence number of the newest event when this object was created. */
    long newest() {
        return newest;
    }

    /**
     * Returns whether more events have happened since the previous round of sending than one subscriber can be sent in
     * a round.
     */
    boolean isOverloaded() {
        return isOverloaded;
    }

    /** Returns whether a subscriber that needs this sequence number next has missed events and cannot catch up. */
    boolean overruns(long sequence) {
        return isOverloaded && sequence < oldest;
    }

    /**
     * Returns how many batches of events to send to a subscriber that needs this sequence number next. A subscriber
     * that cannot catch up gets only one batch, because more would help little.
     */
    int batchesFrom(long sequence) {
        return overruns(sequence) ? 1 : batchesForEach;
    }

    /**
     * Returns one batch of events that starts at this sequence number, or at the oldest available event if that is
     * later.
     */
    Slice sliceFrom(long sequence, EventSelection selection) {
        return slices.computeIfAbsent(new Start(Math.max(sequence, oldest), selection), this::read);
    }

    /**
     * Reads and encodes one batch of events. All events are copied from the ring buffer before any is converted,
     * because the lock table's thread may be about to overwrite the oldest ones.
     */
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
                .filter(start.selection()::matches)
                .forEach(batch::addEvents);
        return new Slice(next - entries.size(), next, batch.build().toByteArray());
    }
}
