package io.ticketing.app.operations.analysis.account;

import io.ticketing.app.operations.analysis.ledger.Cost;
import io.ticketing.app.operations.analysis.locks.LockTracker;
import io.ticketing.app.operations.analysis.locks.Wait;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Who waits for whom at one moment, by the rules with which the account charges. Each request is under the one key that
 * stands in its way, and each key is under the one request that keeps it from moving, unless it is a root. Use a tree only
 * until the tracker is fed again.
 */
public final class WaitTree {
    private static final int MAX_UNSEEN_WAITS = 200;

    private final LockTracker tracker;
    private final Obstacles obstacles;
    private final long nowNanos;
    private final Map<Key, List<Wait>> waitsByKey = new LinkedHashMap<>();
    private final Map<Wait, List<Key>> keysByWait = new HashMap<>();
    private final Set<Key> heldUp = new HashSet<>();
    private @Nullable List<UnseenWaits> unseenWaits;

    /** Requests that have waited behind a hold since before the events begin, at the latest since this instant. */
    private record UnseenWaits(ChargedHold behind, boolean mayStandBy, long sinceNanos) {
        /** Standbys are always there, so one counts only if it came just when the holder would have asked. */
        boolean mayIncludeHolderOf(ChargedHold hold) {
            long askedByNanos = Math.max(hold.grantedNanos(), hold.usualEndNanos());
            return !behind.client().equals(hold.client())
                    && behind.grantedNanos() <= askedByNanos
                    && sinceNanos >= hold.grantedNanos()
                    && (!mayStandBy || sinceNanos <= askedByNanos);
        }
    }

    WaitTree(LockTracker tracker, Obstacles obstacles, long nowNanos) {
        this.tracker = tracker;
        this.nowNanos = nowNanos;
        this.obstacles = obstacles;
        for (Wait wait : tracker.queues().all()) {
            Key key = obstacles.keyInTheWayOf(wait.queued().keys());
            ObservedHolder holder = tracker.keys().holder(key);
            if (holder == null || !wait.becameGrantOf(holder)) {
                waitsByKey.computeIfAbsent(key, _ -> new ArrayList<>()).add(wait);
            }
        }
        Stream.concat(waitsByKey.keySet().stream(), obstacles.all().stream().map(ChargedHold::key))
                .distinct()
                .filter(key -> obstacles
                        .rootOf(key, nowNanos)
                        .filter(root -> !root.key().equals(key))
                        .isPresent())
                .forEachOrdered(key -> obstacles.waitBehind(key, nowNanos).ifPresent(wait -> {
                    heldUp.add(key);
                    keysByWait.computeIfAbsent(wait, _ -> new ArrayList<>()).add(key);
                }));
    }

    /** Returns the seen requests in whose way this key stands, in the order of its queue. */
    public List<Wait> waitsAt(Key key) {
        return waitsByKey.getOrDefault(key, List.of());
    }

    /** Returns the wanted keys that cannot move while this request waits. */
    public List<Key> keysBehind(Wait wait) {
        return keysByWait.getOrDefault(wait, List.of());
    }

    /** Returns whether the waiting for a key is charged to another key's hold. */
    public boolean isHeldUp(Key key) {
        return heldUp.contains(key);
    }

    /** Returns whether the key's holder waits for another key, even if it does so in a cycle. */
    public boolean doesHolderWait(Key key) {
        return obstacles.waitBehind(key, nowNanos).isPresent();
    }

    /**
     * Returns whether a holder waits for another key, and so goes on with its work when it gets that. With usual values from
     * the journal, a hold is found overdue without the events of its time, so its holder may also be an unknown waiter.
     */
    public boolean mayHolderWait(ChargedHold hold) {
        return doesHolderWait(hold.key())
                || (hold.pattern().recollection().standsInAt(hold.grantedNanos())
                        && unseenWaits().stream().anyMatch(waits -> waits.mayIncludeHolderOf(hold)));
    }

    private List<UnseenWaits> unseenWaits() {
        if (unseenWaits == null) {
            long blindUntilNanos = tracker.coverage().unbrokenSinceNanos(nowNanos);
            unseenWaits = obstacles.all().stream()
                    .filter(hold -> hold.grantedNanos() <= blindUntilNanos)
                    .flatMap(hold -> tracker.queues().unseen(hold.key(), nowNanos).stream()
                            .filter(group -> group.sinceNanos() <= blindUntilNanos)
                            .map(group -> new UnseenWaits(hold, hold.role().hasStandbys(), group.sinceNanos())))
                    .sorted(Comparator.comparing(UnseenWaits::mayStandBy)
                            .thenComparingLong(waits -> waits.behind().grantedNanos()))
                    .limit(MAX_UNSEEN_WAITS)
                    .toList();
        }
        return unseenWaits;
    }

    /** Returns for how long the requests in whose way this key stands have waited since this instant, together. */
    public long agesAt(Key key, long sinceNanos) {
        return waitsAt(key).stream()
                        .mapToLong(wait -> wait.waitedNanos(sinceNanos, nowNanos))
                        .sum()
                + tracker.queues().unseen(key, nowNanos).stream()
                        .mapToLong(group -> group.waitedNanos(sinceNanos, nowNanos))
                        .sum();
    }

    /**
     * Returns what a hold has cost. That is at least the age of the requests in its queue, which may have begun to wait
     * before the observation did.
     */
    public Cost costOf(ChargedHold hold) {
        Cost cost = hold.cost();
        long sinceNanos = hold.costlySinceNanos();
        double served = tracker.coverage().servedShare(sinceNanos, nowNanos);
        long waitedNanos = Math.max(cost.waitedNanos(), Math.round(served * agesAt(hold.key(), sinceNanos)));
        return new Cost(cost.failed(), cost.refusedTries(), waitedNanos, cost.polledNanos());
    }

    /** Returns the other keys that cannot move because of these, directly or through others. */
    public List<Key> keysBehind(Collection<Key> roots) {
        List<Key> all = new ArrayList<>(roots);
        Set<Key> reached = new HashSet<>(roots);
        for (int next = 0; next < all.size(); next++) {
            waitsAt(all.get(next)).stream()
                    .flatMap(wait -> keysBehind(wait).stream())
                    .filter(reached::add)
                    .forEachOrdered(all::add);
        }
        return all.subList(roots.size(), all.size());
    }
}
