package io.ticketing.server.lock;

import io.ticketing.protocol.KeySet;

/**
 * A holder that a table begins with, whose connection is none of its own.
 *
 * @param owner unsigned
 * @param fencingToken unsigned
 * @param grantedNanos by the clock of the table's commands; the lease ends {@code leaseNanos} later
 */
public record InitialHolder(KeySet keys, long owner, long fencingToken, long grantedNanos, long leaseNanos) {
    /** Stands for a requester whose connection another server or an earlier process had. */
    public static final Requester GONE = new Requester(0, 0);

    Command.Acquire asRequest() {
        return new Command.Acquire(GONE, keys, owner, 0, leaseNanos);
    }
}
