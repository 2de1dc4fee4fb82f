package io.ticketing.app.operations.analysis.locks;

import io.ticketing.app.operations.analysis.series.Coverage;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.state.QueuedRequest;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Remembers which waiting the listeners have already counted. A key's state can still include a wait that has ended: it
 * may lag behind the events, and it keeps its last queue while there is no leader. Such a wait looks like one whose
 * events were never seen, and would be counted again from its start. So would a wait whose last event arrives
 * after the key or a new term has shown that it is over.
 */
final class CountedWaits {
    private final Map<Key, Deque<Ended>> recent = new HashMap<>();

    /** The assumed end of each wait whose last event may still arrive. */
    private final Map<QueuedRequest, Long> assumedEnds;

    private final Coverage coverage;
    private long allUntilNanos = Long.MIN_VALUE;
    private long sweptNanos = Long.MIN_VALUE;

    private record Ended(LockSpan span, long noticedNanos) {}

    CountedWaits(Coverage coverage, int maxWaits) {
        this.assumedEnds = new BoundedMap<>(maxWaits, false);
        this.coverage = coverage;
    }

    void add(LockSpan wait) {
        Ended ended = new Ended(wait, lastContactNanos());
        sweep(ended.noticedNanos());
        wait.keys().forEach(key -> recent.computeIfAbsent(key, _ -> new ArrayDeque<>(1))
                .addLast(ended));
        if (wait.outcome() == LockSpan.SpanOutcome.NOT_SEEN) {
            assumedEnds.put(requestOf(wait), wait.toNanos());
        }
    }

    private static QueuedRequest requestOf(LockSpan wait) {
        return new QueuedRequest(wait.connection(), wait.owner(), wait.keys());
    }

    /** Records that every wait has been counted up to this time. */
    void addAllUntil(long nanos) {
        allUntilNanos = Math.max(allUntilNanos, nanos);
        recent.clear();
    }

    /** Forgets the waits that the keys can no longer include. */
    private void sweep(long nowNanos) {
        if (nowNanos > sweptNanos + LockTracker.SETTLED_NANOS) {
            sweptNanos = nowNanos;
            recent.values().forEach(waits -> waits.removeIf(wait -> !isRecent(wait)));
            recent.values().removeIf(Deque::isEmpty);
        }
    }

    /** Returns the part of a wait that is still to be counted, if only its end was seen. */
    LockSpan remainderOf(LockSpan wait) {
        long untilNanos = Math.max(allUntilNanos, assumedEnds.getOrDefault(requestOf(wait), Long.MIN_VALUE));
        return wait.fromNanos() < untilNanos ? wait.beginningAt(Math.min(untilNanos, wait.toNanos())) : wait;
    }

    /**
     * Returns a key's unseen waiters, each with the time from which it is still to be counted. The newest of them are
     * taken for the ended waits, because a waiter that really was never seen is older than those that were.
     */
    List<WaiterGroup> remainderOf(List<WaiterGroup> oldestFirst, ReportedKey state) {
        List<LockSpan> ended = includedIn(state);
        long endNanos = ended.stream().mapToLong(LockSpan::toNanos).reduce(allUntilNanos, Math::max);
        int uncounted = oldestFirst.stream().mapToInt(WaiterGroup::count).sum() - ended.size();
        List<WaiterGroup> parts = new ArrayList<>();
        for (WaiterGroup group : oldestFirst) {
            int count = Math.clamp(uncounted, 0, group.count());
            uncounted -= count;
            parts.add(group.part(count, allUntilNanos));
            parts.add(group.part(group.count() - count, endNanos));
        }
        return parts.stream().filter(part -> part.count() > 0).toList();
    }

    private List<LockSpan> includedIn(ReportedKey state) {
        Deque<Ended> waits = recent.get(state.key());
        return waits == null
                ? List.of()
                : waits.stream()
                        .filter(this::isRecent)
                        .map(Ended::span)
                        .filter(wait -> wasQueuedAt(wait, state.changedNanos()) || wasEndedByOutage(wait))
                        .toList();
    }

    private static boolean wasQueuedAt(LockSpan wait, long nanos) {
        return wait.fromNanos() - OpenWaits.TOLERANCE_NANOS < nanos && nanos < wait.toNanos();
    }

    private boolean wasEndedByOutage(LockSpan wait) {
        return !coverage.isConnected()
                && (wait.outcome() == LockSpan.SpanOutcome.DROPPED || wait.outcome() == LockSpan.SpanOutcome.NOT_SEEN);
    }

    private boolean isRecent(Ended wait) {
        return lastContactNanos() - wait.noticedNanos() <= LockTracker.SETTLED_NANOS;
    }

    /** This clock stands still during an outage, as the keys do. */
    private long lastContactNanos() {
        return coverage.lastContactNanos(Long.MAX_VALUE);
    }
}
