package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.statistics.blocking.Blockage;
import io.ticketing.app.operations.analysis.statistics.blocking.FailedAttempts;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A grant that has been held for a while and whose key other clients have asked for during that time. Times are from
 * the local monotonic clock.
 *
 * @param blockage the recorded waits and refusals for the key, or null if the waiters are known only from the key's
 *     state
 * @param lastWantedNanos when the key was last asked for; the current time while a request is waiting
 */
record BlockedGrant(
        ReportedKey state,
        ObservedHolder holder,
        Client client,
        @Nullable Blockage blockage,
        long wantedSinceNanos,
        long lastWantedNanos) {

    Key key() {
        return state.key();
    }

    /** Returns the failed acquire attempts of each client that has failed since this grant began. */
    Stream<FailedAttempts> failedAttempts() {
        return blockage == null
                ? Stream.empty()
                : blockage.failedAttempts().stream().filter(attempts -> attempts.lastNanos() > holder.grantedNanos());
    }

    /**
     * Returns whether any request has queued for the key during this grant. Requests that ask without waiting do not
     * count.
     */
    boolean wasWaitedFor() {
        return state.waiters() > 0 || (blockage != null && blockage.givenUpNanos(holder.grantedNanos()) > 0);
    }
}
