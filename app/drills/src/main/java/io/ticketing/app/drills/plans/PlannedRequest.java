package io.ticketing.app.drills.plans;

import io.ticketing.app.drills.faults.NodeChoice;
import io.ticketing.protocol.Key;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * One request of a plan. Requests and faults refer to each other by their numbers in the plan, counted from 1.
 *
 * @param at the time since the plan began
 * @param to the only node that gets the request; empty if the client looks for the leader
 * @param expected what must become of the request; it may have further outcomes
 * @param isStandIn whether the request takes the place of another client, which held the key in the saved test
 */
public record PlannedRequest(
        Duration at,
        Key key,
        Action action,
        Optional<NodeChoice> to,
        List<RequestOutcome> expected,
        boolean isStandIn) {
    /** What is asked. */
    public sealed interface Action {}

    /**
     * An acquire.
     *
     * @param owner an unsigned owner; without one, the player makes one up
     * @param cancelAt when the acquire is withdrawn if it still waits
     */
    public record Acquire(int waitSeconds, int leaseSeconds, OptionalLong owner, Optional<Duration> cancelAt)
            implements Action {}

    /** Replaces the lock of an earlier request by one with a new lease. */
    public record Keep(int of, int leaseSeconds) implements Action {}

    /** A release with the token that an earlier request has got. */
    public record Release(int of) implements Action {}

    /** A release with an unsigned token that no request of the plan has got. */
    public record ReleaseToken(long token) implements Action {}

    /** Returns the field that names the request in a plan. */
    public String verb() {
        return switch (action) {
            case Acquire _ -> "acquire";
            case Keep _ -> "keep";
            case Release _, ReleaseToken _ -> "release";
        };
    }
}
