package io.ticketing.server.lock;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.MatrixRow;
import org.jspecify.annotations.Nullable;

/**
 * An immutable snapshot of one key in the lock table. Times are on the table's clock.
 *
 * @param holder the holder, or null if the key is kept free for a waiter that still needs other keys
 * @param waiters the length of the key's queue
 * @param oldestWaiterSinceNanos when the first waiter was queued; undefined if there are no waiters
 * @param changedNanos when the holder or the queue last changed
 * @param lastRow the case of the specification that made that change
 */
public record KeyView(
        Key key,
        @Nullable HolderView holder,
        int waiters,
        long oldestWaiterSinceNanos,
        long changedNanos,
        MatrixRow lastRow) {
    /**
     * The holder of a key. The fencing token and the owner are unsigned.
     *
     * @param keys all keys of the grant
     * @param inheritedGrantee the client of a grant that another node or an earlier term made, if the log has kept it
     */
    public record HolderView(
            Requester requester,
            KeySet keys,
            long owner,
            long fencingToken,
            long grantedNanos,
            long leaseNanos,
            @Nullable Grantee inheritedGrantee) {
        /** Returns the first instant at which the lease is expired. */
        public long leaseEndNanos() {
            return Grant.leaseEndNanos(grantedNanos, leaseNanos);
        }

        static HolderView of(Grant grant) {
            return new HolderView(
                    grant.requester(),
                    grant.keys(),
                    grant.owner(),
                    grant.token(),
                    grant.grantedNanos(),
                    grant.leaseNanos(),
                    grant.inheritedGrantee());
        }
    }

    /**
     * A waiter in a key's queue. The owner is unsigned.
     *
     * @param keys all keys that the request waits for
     */
    public record WaiterView(
            Requester requester, KeySet keys, long owner, long queuedNanos, long waitEndNanos, long leaseNanos) {
        static WaiterView of(Waiter waiter) {
            return new WaiterView(
                    waiter.requester(),
                    waiter.keys(),
                    waiter.owner(),
                    waiter.queuedNanos(),
                    waiter.endNanos(),
                    waiter.leaseNanos());
        }
    }

    /** Returns whether the key has a holder whose lease has expired. */
    public boolean isExpired(long nowNanos) {
        return holder != null && nowNanos >= holder.leaseEndNanos();
    }

    static KeyView of(KeyEntry entry) {
        Grant grant = entry.grant();
        return new KeyView(
                entry.key,
                grant == null ? null : HolderView.of(grant),
                entry.waiterCount(),
                entry.oldestWaiterSinceNanos(),
                entry.changedNanos(),
                entry.lastRow());
    }
}
