package io.ticketing.server.lock;

import io.ticketing.protocol.KeySet;

/** What can be asked of the lock table. Times are durations; the instant comes in beside the command. */
public sealed interface Command {
    /** What a client asks for: it gets exactly one {@link Effect.Reply}. */
    sealed interface Request extends Command {
        /** Who asks. */
        Requester requester();

        /** The keys concerned. */
        KeySet keys();
    }

    /**
     * Rows A1 to A5.
     *
     * @param owner unsigned
     * @param waitNanos 0 or more, far less than 2^63; 0 never queues
     * @param leaseNanos more than 0, far less than 2^63; counted from the grant
     * @param mayReclaim whether the request replaces an inherited grant that has its owner and key
     */
    record Acquire(Requester requester, KeySet keys, long owner, long waitNanos, long leaseNanos, boolean mayReclaim)
            implements Request {
        /** A request that follows the specification. */
        public Acquire(Requester requester, KeySet keys, long owner, long waitNanos, long leaseNanos) {
            this(requester, keys, owner, waitNanos, leaseNanos, false);
        }
    }

    /** Rows R1 to R4. The token is unsigned. */
    record Release(Requester requester, KeySet keys, long fencingToken) implements Request {}

    /** The connection closed: its waiters are dropped. What it holds stays until released or expired. */
    record Disconnect(long connection) implements Command {}

    /**
     * A grant could not be delivered: it is released if still current.
     *
     * @param reclaimed whether it replaced an inherited grant; such a grant is not released, and can be reclaimed again
     */
    record ReturnGrant(KeySet keys, long fencingToken, boolean reclaimed) implements Command {
        /** For a grant that replaced no other. */
        public ReturnGrant(KeySet keys, long fencingToken) {
            this(keys, fencingToken, false);
        }

        /** The command for a reply that did not reach its client. */
        public static ReturnGrant of(Effect.Granted undelivered) {
            return new ReturnGrant(undelivered.keys(), undelivered.fencingToken(), undelivered.isReclaim());
        }
    }

    /**
     * Does what is due: waits that ended are answered, keys whose lease ended are handed over to their waiters. When very many
     * leases have ended, some stay due.
     */
    record Advance() implements Command {}

    /** Does what {@link Advance} does, and deletes expired keys that nobody waits for: thousands at once, not all of a million. */
    record Sweep() implements Command {}
}
