package io.ticketing.server.observer;

import io.ticketing.observer.proto.Clock;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.protocol.Key;
import io.ticketing.server.history.HistoryLimits;
import io.ticketing.server.loop.LockSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects new events and changed keys for the server's history twice a second. {@code --history-rate} limits how much
 * is collected, so that the cost does not grow with the load. During a burst, the remaining events stay in the ring
 * buffer and the remaining changed keys in a set. The sampler keeps its own size-limited copy of the lock table. Use it
 * only on the observer port's thread.
 */
final class HistorySampler {
    private static final Logger LOG = LoggerFactory.getLogger(HistorySampler.class);
    private static final long SECOND = 1_000_000_000L;
    private static final long EVERY_NANOS = SECOND / 2;

    /** A writer that has been behind for this long is not just busy. */
    private static final long STALL_NANOS = 5 * SECOND;

    private final Mirror mirror = new Mirror(this::changed);
    private final StateFeed feed;
    private final EventRing ring;
    private final HistoryWriter writer;
    private final HistoryLimits limits;

    /**
     * The keys that have changed since they were last written to the history. A key maps to true if the history
     * contains an older state of that key.
     */
    private Map<Key, Boolean> pending = new HashMap<>();

    private @Nullable NodeFigures last;
    private long nextEvent = 1;
    private long dueNanos;
    private long keysDueNanos;
    private boolean isMirrorRecent;
    private boolean hasWarned;
    private boolean hasGap;
    private int skippedSamples;

    HistorySampler(LockSource lockLoop, EventRing ring, HistoryWriter writer, HistoryLimits limits) {
        this.feed = new StateFeed(lockLoop, limits.perSecond(), limits.maxKeys());
        this.ring = ring;
        this.writer = writer;
        this.limits = limits;
    }

    /** Returns the tracker of changed keys, which must be used only on the lock table's thread. */
    StateFeed feed() {
        return feed;
    }

    Mirror mirror() {
        return mirror;
    }

    boolean isDue(long nowNanos) {
        return nowNanos >= dueNanos;
    }

    /**
     * Applies a batch of changed keys to the sampler's copy of the lock table. If no further batch is pending, it
     * passes a sample to the history.
     *
     * @param figures the server's statistics when the batch was read
     * @param newestEvent the sequence number of the newest event at that time. Later events are left for the next
     *     sample: a reader that sees a request being queued, but no such waiter in the sample's keys, would assume that
     *     the wait has ended.
     */
    void accept(KeyChangeBatch batch, NodeFigures figures, long newestEvent) {
        mirror.apply(batch);
        isMirrorRecent =
                batch.complete() && (!batch.isStale() || !batch.shards().isEmpty());
        if (batch.keysInAll() > limits.maxKeys() && !hasWarned) {
            hasWarned = true;
            LOG.warn(
                    "The server has more than {} keys, so the history now keeps only events, statistics and the keys that have waiters. Raise --history-memory to keep all keys.",
                    limits.maxKeys());
        }
        if (batch.complete()) {
            sample(figures, newestEvent);
        }
    }

    /**
     * Notes a changed key. A key that appears and disappears between two samples leaves only its events in the history.
     */
    private void changed(Key key, boolean wasThere) {
        pending.putIfAbsent(key, wasThere);
        if (mirror.find(key) == null) {
            pending.remove(key, false);
        }
    }

    private void sample(NodeFigures figures, long newestEvent) {
        dueNanos = figures.getClock().getMonotonicNanos() + EVERY_NANOS;
        if (!writer.isBehind()) {
            writer.write(collect(figures, newestEvent, Math.ceilDiv(limits.perSecond(), 2)));
        } else if (++skippedSamples == STALL_NANOS / EVERY_NANOS) {
            LOG.warn(
                    "The history has not been written for {} s, and has a gap until writing resumes. Check its disk. Locks are not affected.",
                    STALL_NANOS / SECOND);
        }
    }

    /** Returns whether the history's thread has not kept up for seconds, usually because its disk hangs. */
    boolean isStalled() {
        return skippedSamples >= STALL_NANOS / EVERY_NANOS;
    }

    /** Makes the next sample begin a new segment, before which readers show a gap. */
    void noteGap() {
        hasGap = true;
    }

    /** Writes all pending changes to the history, because the server is stopping. */
    void finish(Clock clock) {
        if (last != null) {
            keysDueNanos = 0;
            writer.write(collect(last.toBuilder().setClock(clock).build(), ring.published(), ObserverHub.RING_EVENTS));
        }
    }

    private HistorySample collect(NodeFigures figures, long newestEvent, int maxEvents) {
        long nowNanos = figures.getClock().getMonotonicNanos();
        boolean decides = HistorySample.isLeaderOrSingle(figures);
        boolean tookOver = decides && (last == null || !HistorySample.isLeaderOrSingle(last));
        boolean followsGap = hasGap || isStalled();
        boolean needsAll = tookOver || followsGap;
        skippedSamples = 0;
        hasGap = false;
        last = figures;
        long firstWanted = nextEvent;
        List<RingEntry> events = takeEvents(newestEvent, maxEvents);
        long missed = nextEvent - firstWanted - events.size();
        if ((nowNanos < keysDueNanos || !isMirrorRecent) && !needsAll) {
            return new HistorySample(figures, events, missed, null, List.of(), false, null);
        }
        Set<Key> keys = decides ? pending.keySet() : Set.of();
        pending = new HashMap<>();
        keysDueNanos = nowNanos + keys.size() * SECOND / limits.perSecond();
        Stream<KeySnapshot> all = decides ? mirror.rows() : Stream.empty();
        return new HistorySample(
                figures,
                events,
                missed,
                keys.stream().map(mirror::find).filter(Objects::nonNull).toList(),
                keys.stream().filter(key -> mirror.find(key) == null).toList(),
                followsGap,
                writer.takeFullStateRequest() || needsAll ? all.toList() : null);
    }

    private List<RingEntry> takeEvents(long newest, int max) {
        if (nextEvent < ring.oldest()) {
            // Events were overwritten before they could be sampled, so the server is very busy. Keep only a few recent
            // events, because more would cost CPU and add little.
            nextEvent = Math.max(ring.oldest(), newest - max / 50);
        }
        List<RingEntry> events = new ArrayList<>();
        while (nextEvent <= newest && events.size() < max) {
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
