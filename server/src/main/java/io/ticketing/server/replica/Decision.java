package io.ticketing.server.replica;

import io.ticketing.protocol.KeySet;

/** What the leader decided over a holder. Refusals and queues are no decisions: they change nothing that is kept. */
public sealed interface Decision {
    /** The keys concerned. */
    KeySet keys();

    /**
     * The keys have a holder.
     *
     * @param fencingToken unsigned, higher than any before
     * @param owner unsigned
     * @param leaseNanos more than 0; counted by each node from when it learns of the grant
     */
    record Granted(KeySet keys, long fencingToken, long owner, long leaseNanos) implements Decision {}

    /**
     * The keys have no holder any more, if this token still is their holder's: released, expired or given back. An
     * Expire of the specification is this with {@link Cause#EXPIRED}.
     */
    record Ended(KeySet keys, long fencingToken, Cause cause) implements Decision {}

    /** Why a holder is none any more. */
    enum Cause {
        RELEASED,
        EXPIRED,
        /** The grant could not be delivered, or a retry has reclaimed it. */
        RETURNED
    }
}
