package io.ticketing.server.observer;

import io.ticketing.observer.proto.Clock;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Collects for the history twice a second, and no more than its rate allows, so that its cost does not grow with the load. Events of a
 * burst wait in the ring, and changed keys in a set, each once. On the observers' loop only.
 */
final class HistorySampler {
    private static final long SECOND = 1_000_000_000L;
    private static final long EVERY_NANOS = SECOND / 2;

    private final Mirror mirror;
    private final EventRing ring;
    private final HistoryWriter writer;
    private final int perSecond;

    /** The keys that changed, and whether the history has an older state of each. */
    private Map<Key, Boolean> pending = new HashMap<>();

    private @Nullable NodeFigures last;
    private long nextEvent = 1;
    private long dueNanos;
    private long keysDueNanos;

    HistorySampler(Mirror mirror, EventRing ring, HistoryWriter writer, int perSecond) {
        this.mirror = mirror;
        this.ring = ring;
        this.writer = writer;
        this.perSecond = perSecond;
    }

    HistoryWriter writer() {
        return writer;
    }

    int perSecond() {
        return perSecond;
    }

    boolean isDue(long nowNanos) {
        return nowNanos >= dueNanos;
    }

    /** Before the mirror has it. A key that came and went between two samples leaves only its events. */
    void note(RowBatch batch, long nowNanos) {
        batch.changed().stream()
                .filter(row -> !row.equals(mirror.find(row.key())) || row.view().isExpired(nowNanos))
                .forEach(row -> changed(row.key()));
        for (Key key : batch.gone()) {
            if (!pending.remove(key, false) && mirror.find(key) != null) {
                pending.put(key, true);
            }
        }
    }

    void changed(Key key) {
        pending.putIfAbsent(key, mirror.find(key) != null);
    }

    /** The feed has told all that it has as of these figures. */
    void sample(NodeFigures figures) {
        dueNanos = figures.getClock().getMonotonicNanos() + EVERY_NANOS;
        if (!writer.isBehind()) {
            writer.write(collect(figures, Math.ceilDiv(perSecond, 2)));
        }
    }

    /** The server stops: what waits goes into the history now. */
    void finish(Clock clock) {
        if (last != null) {
            keysDueNanos = 0;
            writer.write(collect(last.toBuilder().setClock(clock).build(), ObserverHub.RING_EVENTS));
        }
    }

    private HistorySample collect(NodeFigures figures, int mostEvents) {
        long nowNanos = figures.getClock().getMonotonicNanos();
        boolean decides = HistorySample.decides(figures);
        boolean tookOver = decides && (last == null || !HistorySample.decides(last));
        last = figures;
        long firstWanted = nextEvent;
        List<RingEntry> events = takeEvents(mostEvents);
        long missed = nextEvent - firstWanted - events.size();
        if ((nowNanos < keysDueNanos || !mirror.isComplete()) && !tookOver) {
            return new HistorySample(figures, events, missed, null, List.of(), null);
        }
        Set<Key> keys = decides ? pending.keySet() : Set.of();
        pending = new HashMap<>();
        keysDueNanos = nowNanos + keys.size() * SECOND / perSecond;
        Collection<KeySnapshot> all = decides ? mirror.rows() : List.of();
        return new HistorySample(
                figures,
                events,
                missed,
                keys.stream().map(mirror::find).filter(Objects::nonNull).toList(),
                keys.stream().filter(key -> mirror.find(key) == null).toList(),
                writer.takeWishForWhole() || tookOver ? List.copyOf(all) : null);
    }

    private List<RingEntry> takeEvents(int most) {
        long newest = ring.published();
        if (nextEvent < ring.oldest()) {
            // Overrun. The server needs its processors now, and a larger share of the events would tell no more.
            nextEvent = Math.max(ring.oldest(), newest - most / 50);
        }
        List<RingEntry> events = new ArrayList<>();
        while (nextEvent <= newest && events.size() < most) {
            RingEntry entry = ring.read(nextEvent);
            if (entry == null) {
                break;
            }
            events.add(entry);
            nextEvent++;
        }
        return events;
    }
}
