package io.ticketing.app.learn.simulation.scene;

import io.ticketing.protocol.Key;
import java.util.List;

/**
 * The state of one key in a scenario's lock table at one instant.
 *
 * @param holder the name of the holding client, or {@link #NOBODY} if the key is reserved for a waiter
 * @param fencingToken the unsigned token; 0 without a holder
 * @param leaseNanos the granted lease; 0 without a holder
 * @param leaseLeftNanos the remaining lease; 0 if it has expired or there is no holder
 * @param expired whether the lease has ended but the server has not yet removed the holder
 * @param waiters the names of the waiting clients in queue order
 */
public record ScenarioKey(
        Key key,
        String holder,
        long fencingToken,
        long leaseNanos,
        long leaseLeftNanos,
        boolean expired,
        List<String> waiters) {
    /** The holder name that a scenario uses for a key without a holder. */
    public static final String NOBODY = "nobody";

    /** Returns a key that has no holder. */
    public static ScenarioKey unheld(Key key, List<String> waiters) {
        return new ScenarioKey(key, NOBODY, 0, 0, 0, false, waiters);
    }

    /** Returns whether the key has a holder, even one whose lease has ended. */
    public boolean hasHolder() {
        return fencingToken != 0;
    }

    /** Returns the state after this much more of the lease has elapsed. */
    public ScenarioKey later(long nanos) {
        long left = Math.max(0, leaseLeftNanos - nanos);
        return new ScenarioKey(key, holder, fencingToken, leaseNanos, left, hasHolder() && left == 0, waiters);
    }
}
