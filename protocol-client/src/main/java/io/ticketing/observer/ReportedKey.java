package io.ticketing.observer;

import io.ticketing.observer.ObservedKey.Holding;
import io.ticketing.observer.proto.KeyState;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.MatrixRow;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of one key as a server last reported it. The server sends ages and remaining durations. Here they are
 * instants of the local monotonic clock, counted from the arrival of the message.
 *
 * @param holder the holder, or null if the key is {@link Holding#FREE}
 * @param waiters the number of all waiters, including those that {@code queue} leaves out
 * @param oldestWaiterSinceNanos when the longest waiter began to wait; meaningless if nobody waits
 * @param changedNanos when the key last changed on the server
 * @param lastRow the rule of the lock specification, such as A4, that made the last change
 * @param queue the waiters in order; empty unless the subscription asked for this key's queue
 * @param setKeys all keys of the set if the key is held as part of a set, otherwise empty
 * @param otherFields the server's message without the fields that the other components cover. A field that is added to
 *     {@code observer.proto} can be read here, and is recorded, without any further code. Only an age or a remaining
 *     duration needs a component, because it must become an instant.
 */
public record ReportedKey(
        Key key,
        Holding holding,
        @Nullable ObservedHolder holder,
        int waiters,
        long oldestWaiterSinceNanos,
        long changedNanos,
        MatrixRow lastRow,
        List<ObservedWaiter> queue,
        List<Key> setKeys,
        KeyState otherFields) {
    /** Creates a key that has no additional protobuf fields. */
    public ReportedKey(
            Key key,
            Holding holding,
            @Nullable ObservedHolder holder,
            int waiters,
            long oldestWaiterSinceNanos,
            long changedNanos,
            MatrixRow lastRow,
            List<ObservedWaiter> queue,
            List<Key> setKeys) {
        this(
                key,
                holding,
                holder,
                waiters,
                oldestWaiterSinceNanos,
                changedNanos,
                lastRow,
                queue,
                setKeys,
                KeyState.getDefaultInstance());
    }

    /** Returns all keys that the holder's grant covers: this key alone, or its set. */
    public KeySet grantedKeys() {
        return setKeys.isEmpty() ? KeySet.of(key) : new KeySet(setKeys);
    }

    /** Returns whether the holder's lease has ended by the given instant, even if the server has not reported that yet. */
    public boolean isExpiredAt(long nanos) {
        return holder != null && (holding == Holding.EXPIRED || nanos - holder.leaseEndsNanos() >= 0);
    }

    /** Returns a copy in which the details of the holder are replaced. The argument must describe the same holder. */
    public ReportedKey withHolder(ObservedHolder other) {
        return new ReportedKey(
                key,
                holding,
                other,
                waiters,
                oldestWaiterSinceNanos,
                changedNanos,
                lastRow,
                queue,
                setKeys,
                otherFields);
    }

    /** Returns a copy with the waiters replaced. Any additional protobuf fields of the old waiters are dropped. */
    public ReportedKey withWaiters(int count, long oldestSinceNanos, List<ObservedWaiter> inOrder) {
        KeyState other = otherFields.getQueueCount() == 0
                ? otherFields
                : otherFields.toBuilder().clearQueue().build();
        return new ReportedKey(
                key, holding, holder, count, oldestSinceNanos, changedNanos, lastRow, inOrder, setKeys, other);
    }
}
