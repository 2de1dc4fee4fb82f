package io.ticketing.app.diagnosis;

import io.ticketing.app.insight.blocking.FailedTries;
import io.ticketing.app.insight.client.Client;
import io.ticketing.app.insight.client.Subject;
import io.ticketing.app.insight.locks.LockTracker;
import io.ticketing.app.insight.locks.Waiters;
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
record Victims(int clients, int requests, long sinceNanos, long lastWantedNanos, long lostNanos) {
    private static final long LATELY_NANOS = 90 * Check.SECOND;

    /**
     * How long an active finding survives without a request for its keys. A job that tries every few minutes is still
     * blocked between its attempts.
     */
    private static final long LONGEST_PAUSE_NANOS = 600 * Check.SECOND;

    static Victims of(Collection<BlockedGrant> grants, Examination now) {
        LockTracker tracker = now.seen().tracker();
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
                    .mapToInt(Waiters::count)
                    .sum();
            requests += grant.state().waiters();
            for (Waiters waiters : tracker.openWaits().of(key, now.nanos())) {
                lostNanos += waiters.waitedNanos(grantedNanos, now.nanos());
            }
            lostNanos += grant.blockage() == null ? 0 : grant.blockage().givenUpNanos(grantedNanos);
            for (FailedTries tries : grant.failedTries().toList()) {
                if (tries.lastNanos() >= grant.lastWantedNanos() - LATELY_NANOS) {
                    clients.add(tries.client().current());
                }
                lostNanos += tries.queued() > 0 ? 0 : tries.lastNanos() - Math.max(tries.firstNanos(), grantedNanos);
            }
            sinceNanos = Math.min(sinceNanos, grant.wantedSinceNanos());
            lastNanos = Math.max(lastNanos, grant.lastWantedNanos());
        }
        return new Victims(Math.max(1, clients.size() + unseen), requests, sinceNanos, lastNanos, lostNanos);
    }

    /**
     * Returns whether the keys are still wanted. An active finding tolerates a longer pause between requests than a new
     * finding does.
     */
    boolean areCurrent(boolean stands, Examination now) {
        return lastWantedNanos != Long.MIN_VALUE
                && now.isWithin(stands ? LONGEST_PAUSE_NANOS : 15 * Check.SECOND, lastWantedNanos);
    }

    Symptom describe(Symptom symptom) {
        return symptom.says("victims", clients, Sentence.span(lostNanos))
                .lost(lostNanos)
                .count("blockedClients", clients)
                .count("waiting", requests)
                .seconds("lostSeconds", lostNanos);
    }
}
