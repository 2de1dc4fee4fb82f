package io.ticketing.server.lock;

import io.ticketing.protocol.KeySet;

/** An input to the lock table. All times in a command are durations; the current time is passed separately. */
public sealed interface Command {
    /** A command from a client. It gets exactly one {@link Effect.Reply}. */
    sealed interface Request extends Command {
        Requester requester();

        KeySet keys();
    }

    /**
     * A request to acquire keys (rows A1 to A5).
     *
     * @param owner the unsigned owner
     * @param waitNanos how long the request may wait, from 0 (never queue) to far below 2^63
     * @param leaseNanos the lease, counted from the grant; above 0 and far below 2^63
     * @param mayReclaim whether the request replaces an inherited grant that has the same owner and key
     */
    record Acquire(Requester requester, KeySet keys, long owner, long waitNanos, long leaseNanos, boolean mayReclaim)
            implements Request {
        /** Creates a request that never reclaims a grant, as the specification defines. */
        public Acquire(Requester requester, KeySet keys, long owner, long waitNanos, long leaseNanos) {
            this(requester, keys, owner, waitNanos, leaseNanos, false);
        }
    }

    /** A request to release keys (rows R1 to R4). The token is unsigned. */
    record Release(Requester requester, KeySet keys, long fencingToken) implements Request {}

    /** Drops the waiters of a closed connection. Its grants stay until they are released or expire. */
    record Disconnect(long connection) implements Command {}

    /**
     * Releases a grant that could not be delivered, if it is still current.
     *
     * @param reclaimed whether the grant replaced an inherited one; such a grant is not released, and can be reclaimed
     *     again
     */
    record ReturnGrant(KeySet keys, long fencingToken, boolean reclaimed) implements Command {
        /** Creates the command for a grant that was not reclaimed. */
        public ReturnGrant(KeySet keys, long fencingToken) {
            this(keys, fencingToken, false);
        }

        /** Creates the command for a grant whose reply did not reach the client. */
        public static ReturnGrant of(Effect.Granted undelivered) {
            return new ReturnGrant(undelivered.keys(), undelivered.fencingToken(), undelivered.isReclaim());
        }
    }

    /**
     * Processes deadlines: it answers waits that have timed out, and hands keys with expired leases to their waiters.
     * If very many leases have expired, some are left for the next command.
     */
    record Advance() implements Command {}

    /**
     * Does the same as {@link Advance}, and also deletes expired keys without waiters, up to a few thousand at a time.
     */
    record Sweep() implements Command {}
}
