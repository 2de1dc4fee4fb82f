package io.ticketing.app.scenario;

import io.ticketing.protocol.Key;
import java.util.List;

/**
 * A registered key as it stands at one instant.
 *
 * @param holder the actor, or {@link Step.Check#NOBODY} when the key is reserved for a waiter
 * @param fencingToken unsigned; 0 without a holder
 * @param leaseNanos as granted; 0 without a holder
 * @param leaseLeftNanos 0 when expired or without a holder
 * @param expired whether the lease has ended and nobody has taken the key away yet
 * @param waiters in the queue's order
 */
public record ScenarioKey(
        Key key,
        String holder,
        long fencingToken,
        long leaseNanos,
        long leaseLeftNanos,
        boolean expired,
        List<String> waiters) {
    /** A key without a holder. */
    public static ScenarioKey unheld(Key key, List<String> waiters) {
        return new ScenarioKey(key, Step.Check.NOBODY, 0, 0, 0, false, waiters);
    }

    /** Whether it has a holder, even one whose lease has ended. */
    public boolean hasHolder() {
        return fencingToken != 0;
    }

    /** The same after so much of its lease has run down. */
    public ScenarioKey later(long nanos) {
        long left = Math.max(0, leaseLeftNanos - nanos);
        return new ScenarioKey(key, holder, fencingToken, leaseNanos, left, hasHolder() && left == 0, waiters);
    }
}
