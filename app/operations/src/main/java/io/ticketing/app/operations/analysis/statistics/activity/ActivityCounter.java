package io.ticketing.app.operations.analysis.statistics.activity;

import io.ticketing.app.operations.analysis.locks.EndedSpan;
import io.ticketing.app.operations.analysis.locks.LockListener;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.analysis.locks.OpenWaits;
import io.ticketing.app.operations.analysis.locks.Wait;
import io.ticketing.app.operations.analysis.locks.WaiterGroup;
import io.ticketing.app.operations.analysis.series.Coverage;
import io.ticketing.app.operations.analysis.series.Series;
import io.ticketing.app.operations.analysis.series.SlidingWindow;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Computes the time series of the whole server's waiters, held keys, grants and refusals. A hold or wait is added to
 * the five-second intervals that it spans when it ends, and those still in progress are added on each read. The result
 * therefore does not depend on when an event arrives or on whether the start was seen.
 */
public final class ActivityCounter implements LockListener {
    private static final long SECOND = 1_000_000_000L;
    private static final long SLOT_NANOS = 5 * SECOND;
    private static final int SLOTS = 720;
    private static final int MAX_MARKERS = 200;

    private final SlidingWindow<Sums> window = new SlidingWindow<>(SLOTS * SLOT_NANOS, SLOTS, Sums::new);
    private final ArrayDeque<Marker> markers = new ArrayDeque<>();
    private final Coverage coverage;
    private long partialUntilNanos = Long.MIN_VALUE;

    private static final class Sums {
        long waitedNanos;
        long heldNanos;
        long reportedHeldNanos;
        long reportedNanos;
        long grants;
        long refusals;
        long longestWaitNanos;
    }

    public ActivityCounter(Coverage coverage) {
        this.coverage = coverage;
    }

    @Override
    public void onEvent(ReportedEvent event) {
        if (event.kind() == ObservedEvent.Kind.GRANTED) {
            window.at(event.atNanos()).grants++;
        } else if (event.kind() == ObservedEvent.Kind.TIMED_OUT || event.kind() == ObservedEvent.Kind.BUSY) {
            window.at(event.atNanos()).refusals++;
        }
    }

    @Override
    public void waitEnded(EndedSpan wait) {
        LockSpan span = wait.span();
        waited(1, Math.min(span.fromNanos(), span.toNanos() - wait.lastedNanos()), span.fromNanos(), span.toNanos());
    }

    @Override
    public void unseenWaitsEnded(WaiterGroup group, long atNanos) {
        waited(group.count(), group.sinceNanos(), group.fromNanos(), atNanos);
    }

    @Override
    public void holdEnded(EndedSpan hold) {
        LockSpan span = hold.span();
        held(span.keys().size(), span.fromNanos(), span.toNanos());
        if (hold.end() != null
                && (span.outcome() == LockSpan.SpanOutcome.FORCED
                        || span.outcome() == LockSpan.SpanOutcome.RELEASED_ELSEWHERE)) {
            mark(new Marker.ForcedRelease(
                    span.toNanos(),
                    span.keys().getFirst(),
                    span.fencingToken(),
                    hold.end().address(),
                    span.outcome() == LockSpan.SpanOutcome.FORCED));
        }
    }

    @Override
    public void newLeader(String node, long sinceNanos, boolean isFirst) {
        if (!isFirst) {
            mark(new Marker.NewLeader(sinceNanos, node));
        }
    }

    @Override
    public void restarted(Collection<ReportedKey> forgotten, boolean keepsLocks, long atNanos) {
        mark(new Marker.Restart(atNanos, keepsLocks));
    }

    /** Adds the time in a queue, of requests whose clients have waited since {@code sinceNanos}. */
    private void waited(int requests, long sinceNanos, long fromNanos, long toNanos) {
        long beginNanos = Math.max(fromNanos, window.beginNanos(toNanos));
        for (long slot = Math.floorDiv(beginNanos, SLOT_NANOS) * SLOT_NANOS; slot < toNanos; slot += SLOT_NANOS) {
            Sums sums = window.at(slot);
            sums.longestWaitNanos = Math.max(sums.longestWaitNanos, Math.min(toNanos, slot + SLOT_NANOS) - sinceNanos);
        }
        window.spread(
                Math.max(fromNanos, coverage.fromNanos(toNanos)),
                toNanos,
                (sums, nanos) -> sums.waitedNanos += requests * nanos);
    }

    private void held(int keys, long fromNanos, long toNanos) {
        window.spread(
                Math.max(fromNanos, coverage.fromNanos(toNanos)),
                toNanos,
                (sums, nanos) -> sums.heldNanos += keys * nanos);
    }

    /** Records the number of held keys that the server itself reported for a time span. */
    public void reportedHeld(long keys, long fromNanos, long toNanos) {
        window.spread(fromNanos, toNanos, (sums, nanos) -> {
            sums.reportedHeldNanos += keys * nanos;
            sums.reportedNanos += nanos;
        });
    }

    /**
     * Records that the list of keys is incomplete at this time, as it can be in a server's history. The omitted holds
     * may have begun at any earlier time, so only the server's own count of held keys is used up to this time.
     */
    public void partialAt(long nowNanos) {
        partialUntilNanos = nowNanos;
    }

    /**
     * Adds an event to be marked in the charts. When the list is full, forced releases are evicted first, because
     * clients that pass tokens between hosts would otherwise push out the rarer events.
     */
    private void mark(Marker marker) {
        markers.addLast(marker);
        if (markers.size() > MAX_MARKERS) {
            markers.remove(markers.stream()
                    .filter(Marker.ForcedRelease.class::isInstance)
                    .findFirst()
                    .orElse(markers.getFirst()));
        }
    }

    public Activity read(OpenWaits open, long nowNanos) {
        SeriesBuilder waiting = new SeriesBuilder(nowNanos);
        for (Wait wait : open.queues().all()) {
            waiting.addOpen(1, wait.queuedNanos());
            waiting.oldestNanos = Math.min(waiting.oldestNanos, wait.sinceNanos());
        }
        for (WaiterGroup group : open.unseen(nowNanos)) {
            waiting.addOpen(group.count(), group.fromNanos());
            waiting.oldestNanos = Math.min(waiting.oldestNanos, group.sinceNanos());
        }
        SeriesBuilder held = new SeriesBuilder(nowNanos);
        for (ReportedKey key : open.keys().all().values()) {
            ObservedHolder holder = key.holder();
            if (holder != null) {
                held.addOpen(1, holder.grantedNanos());
            }
        }
        Series waiters = waiting.build(sums -> sums.waitedNanos, 0);
        return new Activity(
                waiters,
                withReported(held.build(sums -> sums.heldNanos, 0), nowNanos),
                new SeriesBuilder(nowNanos).build(sums -> sums.grants * SECOND, SECOND),
                new SeriesBuilder(nowNanos).build(sums -> sums.refusals * SECOND, SECOND),
                longestWaits(waiters, waiting.oldestNanos, nowNanos),
                markers.stream()
                        .filter(marker -> marker.atNanos() >= window.beginNanos(nowNanos))
                        .toList());
    }

    /**
     * Returns the longest wait in each five-second interval. An interval that is NaN in {@code waiters} was not
     * observed and is NaN here too.
     */
    private Series longestWaits(Series waiters, long oldestOpenNanos, long nowNanos) {
        List<Sums> slots = window.upTo(nowNanos);
        List<Double> seconds = new ArrayList<>();
        for (int slot = 0; slot < waiters.values().size(); slot++) {
            long endNanos = Math.min(waiters.nanosAt(slot + 1), coverage.toNanos(nowNanos));
            long longest = Math.max(slots.get(slot).longestWaitNanos, endNanos - Math.min(oldestOpenNanos, endNanos));
            seconds.add(waiters.values().get(slot).isNaN() ? Double.NaN : longest / (double) SECOND);
        }
        return new Series(waiters.fromNanos(), SLOT_NANOS, List.copyOf(seconds));
    }

    private Series withReported(Series held, long nowNanos) {
        List<Sums> slots = window.upTo(nowNanos);
        List<Double> values = new ArrayList<>(held.values());
        for (int slot = 0; slot < values.size() && held.fromNanos() + slot * SLOT_NANOS <= partialUntilNanos; slot++) {
            Sums sums = slots.get(slot);
            if (sums.reportedNanos > 0) {
                values.set(slot, sums.reportedHeldNanos / (double) sums.reportedNanos);
            }
        }
        return new Series(held.fromNanos(), SLOT_NANOS, List.copyOf(values));
    }

    /**
     * Builds one time series. A hold or wait in progress is recorded only in the interval where it began, and
     * {@link #build} carries it forward to the later intervals, because there may be 100,000 of them.
     */
    private final class SeriesBuilder {
        private final long[] begun = new long[SLOTS];
        private final long[] sums = new long[SLOTS];
        private final long nowNanos;
        private final long beginNanos;
        private long oldestNanos = Long.MAX_VALUE;

        SeriesBuilder(long nowNanos) {
            this.nowNanos = nowNanos;
            this.beginNanos = window.beginNanos(nowNanos);
        }

        void addOpen(int count, long sinceNanos) {
            oldestNanos = Math.min(oldestNanos, sinceNanos);
            long from = Math.max(sinceNanos, Math.max(beginNanos, coverage.fromNanos(nowNanos)));
            if (from < coverage.toNanos(nowNanos)) {
                int slot = (int) ((from - beginNanos) / SLOT_NANOS);
                begun[slot] += count;
                sums[slot] -= count * ((from - beginNanos) % SLOT_NANOS);
            }
        }

        Series build(ToLongFunction<Sums> ended, long minNanos) {
            List<Sums> slots = window.upTo(nowNanos);
            long level = 0;
            for (int slot = 0; slot < SLOTS; slot++) {
                level += begun[slot];
                long passed = Math.clamp(coverage.toNanos(nowNanos) - beginNanos - slot * SLOT_NANOS, 0, SLOT_NANOS);
                sums[slot] += level * passed + ended.applyAsLong(slots.get(slot));
            }
            // Omit the newest interval while less than a second of it has passed, because its rate would fluctuate.
            boolean isLastTooShort = Math.floorMod(nowNanos, SLOT_NANOS) < SECOND;
            return coverage.averages(
                    beginNanos,
                    SLOT_NANOS,
                    Arrays.copyOf(sums, isLastTooShort ? SLOTS - 1 : SLOTS),
                    minNanos,
                    nowNanos);
        }
    }
}
