package io.ticketing.observer;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.MatrixRow;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of one key as a server last reported it. Instants are of the local monotonic clock, computed from the ages
 * and remaining durations in the message when it arrived. This record is frozen as version 0.1.0 released it;
 * {@link ReportedKey} also has the newer fields.
 *
 * @param holder the holder, or null if the key is {@link Holding#FREE}
 * @param waiters the number of all waiters, including those that {@code queue} leaves out
 * @param oldestWaiterSinceNanos when the longest waiter began to wait; meaningless if nobody waits
 * @param changedNanos when the key last changed on the server
 * @param lastRow the rule of the lock specification, such as A4, that made the last change
 * @param queue the waiters in order; empty unless the subscription asked for this key's queue
 * @param setKeys all keys of the set if the key is held as part of a set, otherwise empty
 */
public record ObservedKey(
        Key key,
        Holding holding,
        @Nullable ObservedHolder holder,
        int waiters,
        long oldestWaiterSinceNanos,
        long changedNanos,
        MatrixRow lastRow,
        List<ObservedWaiter> queue,
        List<Key> setKeys) {
    /** Returns all keys that the holder's grant covers: this key alone, or its set. */
    public KeySet grantedKeys() {
        return setKeys.isEmpty() ? KeySet.of(key) : new KeySet(setKeys);
    }

    /**
     * Returns whether the holder's lease has ended by the given instant, even if the server has not reported that yet.
     */
    public boolean isExpiredAt(long nanos) {
        return holder != null && (holding == Holding.EXPIRED || nanos - holder.leaseEndsNanos() >= 0);
    }

    /** Describes whether a key is held. */
    public enum Holding {
        /** The key is held, and the server has not reported that the lease has ended. */
        HELD,
        /** The lease has ended, but the server has not yet removed the key or granted it again. */
        EXPIRED,
        /** Nobody holds the key. Its waiters are waiting for other keys of their sets. */
        FREE
    }
}
