package io.ticketing.server.lock;

import io.ticketing.protocol.KeySet;

/** An input to the lock table. All times in a command are durations; the current time is passed separately. */
public sealed interface Command {
    /** A command from a client. It gets exactly one reply, which is an {@link Effect.Reply}. */
    sealed interface Request extends Command {
        Requester requester();

        KeySet keys();
    }

    /**
     * A request to acquire keys (cases A1 to A5 of the specification).
     *
     * @param owner the unsigned id that the client sends with the acquire
     * @param waitNanos how long the request may wait, from 0 (never queue) to far below 2^63
     * @param leaseNanos the lease, counted from the grant; above 0 and far below 2^63
     * @param mayReclaim whether the request may replace an earlier leader's grant that has the same owner and key
     */
    record Acquire(Requester requester, KeySet keys, long owner, long waitNanos, long leaseNanos, boolean mayReclaim)
            implements Request {
        /**
         * Creates a request that never replaces an earlier grant of the same owner, which is the behaviour that the
         * specification defines.
         */
        public Acquire(Requester requester, KeySet keys, long owner, long waitNanos, long leaseNanos) {
            this(requester, keys, owner, waitNanos, leaseNanos, false);
        }
    }

    /** A request to release keys (cases R1 to R4 of the specification). The fencing token is unsigned. */
    record Release(Requester requester, KeySet keys, long fencingToken) implements Request {}

    /** Drops the waiters of a closed connection. Its grants stay until they are released or expire. */
    record Disconnect(long connection) implements Command {}

    /**
     * Releases a grant whose reply could not be delivered, if the grant is still current.
     *
     * @param reclaimed whether the grant went to a retry and replaced the same client's grant from an earlier leader;
     *     such a grant is not released, and another retry can replace it again
     */
    record ReturnGrant(KeySet keys, long fencingToken, boolean reclaimed) implements Command {
        /**
         * Creates the command for an ordinary grant, which did not replace the same client's grant from an earlier
         * leader.
         */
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
     * Processes expired waits and leases like {@link Advance}, and also deletes expired keys without waiters, up to a
     * few thousand at a time.
     */
    record Sweep() implements Command {}
}
