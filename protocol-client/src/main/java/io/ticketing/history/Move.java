package io.ticketing.history;

import io.ticketing.protocol.KeySet;

/**
 * A step that the linearizability search must put in order: the effect that one operation must have had on the server's
 * locks, given its outcome.
 *
 * @param token the unsigned fencing token
 * @param rank for a grant, its position among all grants in the order of their tokens
 * @param doubtfulFrom for a grant, the earliest instant at which a release with an unknown outcome may have ended it
 */
record Move(Kind kind, Operation operation, long token, int rank, long doubtfulFrom) {
    enum Kind {
        /** The keys were granted to a new holder. */
        BEGIN,
        /** The holder released the keys. */
        END,
        /** A release was refused because its token was not the holder's. */
        REFUSED
    }

    long callNanos() {
        return operation.callNanos();
    }

    long returnNanos() {
        return operation.returnNanos();
    }

    KeySet keys() {
        return operation.request().keys();
    }
}
