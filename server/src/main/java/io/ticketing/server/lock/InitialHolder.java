package io.ticketing.server.lock;

import io.ticketing.protocol.KeySet;
import org.jspecify.annotations.Nullable;

/**
 * A holder that a lock table starts with. It has no connection to this server.
 *
 * @param owner the unsigned id that the client sent with its acquire
 * @param fencingToken the unsigned token
 * @param grantedNanos the time of the grant on the table's clock; the lease expires {@code leaseNanos} later
 * @param grantee the client that received the grant, or null if the grant is stored in the first format of the log
 */
public record InitialHolder(
        KeySet keys,
        long owner,
        long fencingToken,
        long grantedNanos,
        long leaseNanos,
        @Nullable Grantee grantee) {
    /** A placeholder for a requester that was connected to another node or to an earlier process. */
    public static final Requester GONE = new Requester(0, 0);

    public InitialHolder withGrantedNanos(long nanos) {
        return new InitialHolder(keys, owner, fencingToken, nanos, leaseNanos, grantee);
    }

    Command.Acquire asRequest() {
        return new Command.Acquire(GONE, keys, owner, 0, leaseNanos);
    }
}
