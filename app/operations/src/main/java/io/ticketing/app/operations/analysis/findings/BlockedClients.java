package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.locks.LockTracker;
import io.ticketing.app.operations.analysis.locks.WaiterGroup;
import io.ticketing.app.operations.analysis.statistics.blocking.FailedAttempts;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/**
 * The clients that are blocked by a set of grants. Times are from the local monotonic clock.
 *
 * @param clients the number of clients that are waiting or have failed recently; each waiter whose request was not seen
 *     counts as one client
 * @param requests the number of requests that are waiting now
 * @param lostNanos the total time that these clients have waited, or have spent retrying if they ask without waiting
 */
record BlockedClients(int clients, int requests, long sinceNanos, long lastWantedNanos, long lostNanos) {
    private static final long RECENT_NANOS = 90 * Check.SECOND;

    /**
     * How long a reported problem stays active when no client requests the blocked keys. A job that tries every few
     * minutes is still blocked between its attempts.
     */
    private static final long MAX_PAUSE_NANOS = 600 * Check.SECOND;

    static BlockedClients of(Collection<BlockedGrant> grants, CheckRound now) {
        LockTracker tracker = now.observations().tracker();
        Set<Client> clients = new HashSet<>();
        int unseen = 0;
        int requests = 0;
        long sinceNanos = now.nanos();
        long lastNanos = Long.MIN_VALUE;
        long lostNanos = 0;
        for (BlockedGrant grant : grants) {
            Subject key = new Subject.OfKey(grant.key());
            long grantedNanos = grant.holder().grantedNanos();
            tracker.queues().of(key).forEach(wait -> clients.add(wait.client()));
            unseen += tracker.openWaits().unseen(key, now.nanos()).stream()
                    .mapToInt(WaiterGroup::count)
                    .sum();
            requests += grant.state().waiters();
            lostNanos += waitedNanos(grant, tracker, now.nanos());
            for (FailedAttempts attempts : grant.failedAttempts().toList()) {
                if (attempts.lastNanos() >= grant.lastWantedNanos() - RECENT_NANOS) {
                    clients.add(attempts.client().current());
                }
                lostNanos += attempts.queued() > 0
                        ? 0
                        : attempts.lastNanos() - Math.max(attempts.firstNanos(), grantedNanos);
            }
            sinceNanos = Math.min(sinceNanos, grant.wantedSinceNanos());
            lastNanos = Math.max(lastNanos, grant.lastWantedNanos());
        }
        return new BlockedClients(Math.max(1, clients.size() + unseen), requests, sinceNanos, lastNanos, lostNanos);
    }

    /** Returns the time in the grant's queue, but at least the ages of the waits, which include outages. */
    private static long waitedNanos(BlockedGrant grant, LockTracker tracker, long nowNanos) {
        Subject key = new Subject.OfKey(grant.key());
        long grantedNanos = grant.holder().grantedNanos();
        long ended = grant.blockage() == null ? 0 : grant.blockage().givenUpNanos(grantedNanos);
        long queued = tracker.openWaits().of(key, nowNanos).stream()
                .mapToLong(group -> group.waitedNanos(grantedNanos, nowNanos))
                .sum();
        long ages = tracker.queues().of(key).stream()
                .mapToLong(wait -> wait.waitedNanos(grantedNanos, nowNanos))
                .sum();
        return Math.max(ended + queued, ages);
    }

    /**
     * Returns whether clients have requested the blocked keys recently. If the problem is already reported
     * ({@code stands}), a longer pause between requests is tolerated.
     */
    boolean areStillBlocked(boolean stands, CheckRound now) {
        return lastWantedNanos != Long.MIN_VALUE
                && now.isWithin(stands ? MAX_PAUSE_NANOS : 15 * Check.SECOND, lastWantedNanos);
    }

    Symptom describe(Symptom symptom) {
        return symptom.addSentence("victims", clients, FindingMessage.span(lostNanos))
                .withLostTime(lostNanos)
                .count("blockedClients", clients)
                .count("waiting", requests)
                .seconds("lostSeconds", lostNanos);
    }
}
