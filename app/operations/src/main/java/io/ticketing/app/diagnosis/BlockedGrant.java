package io.ticketing.app.diagnosis;

import io.ticketing.app.insight.blocking.Blockage;
import io.ticketing.app.insight.blocking.FailedTries;
import io.ticketing.app.insight.client.Client;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ObservedKey;
import io.ticketing.protocol.Key;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A grant that has lasted a while, and whose key others have wanted during that time. Instants are of the local monotonic clock.
 *
 * @param blockage null if only the state tells of the waiters
 * @param lastWantedNanos now, while somebody waits
 */
record BlockedGrant(
        ObservedKey state,
        ObservedHolder holder,
        Client client,
        @Nullable Blockage blockage,
        long wantedSinceNanos,
        long lastWantedNanos) {

    Key key() {
        return state.key();
    }

    /** Returns the clients whose tries failed under this grant. */
    Stream<FailedTries> failedTries() {
        return blockage == null
                ? Stream.empty()
                : blockage.failedTries().stream().filter(tries -> tries.lastNanos() > holder.grantedNanos());
    }

    /** Returns whether somebody has stood in the queue for it, as opposed to asking without a wait. */
    boolean wasWaitedFor() {
        return state.waiters() > 0 || (blockage != null && blockage.givenUpNanos(holder.grantedNanos()) > 0);
    }
}
