package io.ticketing.app.drills.faults.clients;

import io.ticketing.problem.Problem;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * What has become of a {@link FaultOrder}.
 *
 * @param client the id of the client that was hit or, before that, of the client that the order names; empty
 *     for a fault that hits all clients
 * @param orderedNanos when the fault began to wait for its event
 * @param startNanos when the fault hit; empty if it has not
 * @param endNanos when the fault was over; empty if it has not hit or still lasts
 * @param obstacle why the fault let its last event pass, for example because the process may not be paused
 * @param keys the keys of the requests that it hit; of very many, only the first
 * @param token the fencing token of the hold that it paused or whose grant it held back
 * @param afterRelease what came of a stall just after a release, once it is over
 */
public record InjectedFault(
        int id,
        FaultOrder order,
        State state,
        OptionalInt client,
        long orderedNanos,
        OptionalLong startNanos,
        OptionalLong endNanos,
        Optional<Problem> obstacle,
        List<Key> keys,
        OptionalLong token,
        Optional<AfterRelease> afterRelease) {

    /**
     * What came of a stall just after a release.
     *
     * @param wasPaused whether the process was paused; otherwise only the reply to its release was held back
     * @param passedOn the released keys with which another process finished its work meanwhile, or had its usual time
     */
    public record AfterRelease(boolean wasPaused, List<Key> passedOn) {}
    /** The stages of a fault. */
    public enum State {
        /** The fault waits for its event. */
        WAITING,
        /** The fault has hit a client, and still lasts. */
        ACTIVE,
        /** The fault has hit a client, and is over. */
        OVER,
        /** The fault was withdrawn before it hit anything. */
        NOT_EXERCISED
    }

    public ClientFault fault() {
        return order.fault();
    }

    /** Returns whether the fault has hit a client. */
    public boolean hit() {
        return startNanos.isPresent();
    }
}
