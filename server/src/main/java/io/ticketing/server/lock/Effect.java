package io.ticketing.server.lock;

import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.MatrixRow;
import org.jspecify.annotations.Nullable;

/**
 * Something that a command caused in the lock table, such as a grant or a timeout. Effects are emitted in the order in
 * which they happen, and each names the numbered row of the specification that produced it. A {@link Reply} is also
 * sent to the client whose request it answers.
 */
public sealed interface Effect {
    /**
     * Returns the case of the specification ({@code docs/matrix.md}) that produced this result, such as A4 for a queued
     * acquire.
     */
    MatrixRow row();

    KeySet keys();

    /**
     * A result that is sent to a client as the reply to its request. Each request gets exactly one, immediately or
     * later.
     */
    sealed interface Reply extends Effect {
        Requester requester();
    }

    /**
     * The request was queued (case A4 of the specification). Position 1 is the front of the queue. A request for
     * several keys gets its position in the longest of their queues.
     */
    record Queued(Requester requester, KeySet keys, long owner, long waitNanos, long leaseNanos, int position)
            implements Effect {
        @Override
        public MatrixRow row() {
            return MatrixRow.A4;
        }
    }

    /**
     * The keys were granted, either immediately (cases A1 and A2 of the specification) or from the queue (A4).
     *
     * @param cause for a grant from the queue, what freed the keys: a release (R1), EXPIRY, DISCONNECT, or the timeout
     *     of an earlier request for several keys (A4); null for an immediate grant, except for a retry that
     *     {@linkplain #isReclaim replaces its client's earlier grant}
     * @param previousToken the token of the keys' previous grant (the highest, for several keys), or 0 if there was
     *     none
     * @param waitedNanos the time spent in the queue, or 0 for an immediate grant
     */
    record Granted(
            Requester requester,
            MatrixRow row,
            @Nullable MatrixRow cause,
            KeySet keys,
            long owner,
            long fencingToken,
            long previousToken,
            long leaseNanos,
            long waitedNanos)
            implements Reply {
        /**
         * Returns whether this grant went to a retry and replaces the same client's grant from an earlier leader. The
         * preceding {@link GrantReturned} has ended that earlier grant.
         */
        public boolean isReclaim() {
            return row == MatrixRow.A2 && cause == MatrixRow.DISCONNECT;
        }
    }

    /**
     * The keys were not granted, either because the request did not want to wait (case A3 of the specification) or
     * because its wait timed out (A4).
     */
    record TimedOut(Requester requester, MatrixRow row, KeySet keys, long owner, long waitedNanos) implements Reply {}

    /** The acquire was refused because a limit was reached (case A5 of the specification). */
    record Busy(Requester requester, KeySet keys, long owner, Limit limit) implements Reply {
        @Override
        public MatrixRow row() {
            return MatrixRow.A5;
        }
    }

    /**
     * The keys were released. If they have no waiters, they are deleted (case R2 of the specification). If they have
     * waiters (R1), a {@link Granted} follows unless all the waiters still need other keys.
     *
     * @param holderConnection the connection that asked for the grant, or 0 if an earlier leader or process made it
     * @param inheritedGrantee the client of a grant that an earlier leader or process made, if the log has kept it
     */
    record Released(
            Requester requester,
            MatrixRow row,
            KeySet keys,
            long owner,
            long fencingToken,
            long heldNanos,
            long holderConnection,
            @Nullable Grantee inheritedGrantee)
            implements Reply {}

    /**
     * The release changed nothing, because its token does not hold the keys (case R3 or R4 of the specification).
     * {@code currentToken} and {@code currentOwner} identify the current holder, or are 0 if there is none.
     */
    record NotCurrent(
            Requester requester, MatrixRow row, KeySet keys, long fencingToken, long currentToken, long currentOwner)
            implements Reply {}

    /**
     * The release named a current token but the wrong set of keys (case R3 of the specification). Protocol version 0.4
     * has an error for this; version 0.3 answers N ("not current").
     */
    record OtherKeySet(Requester requester, KeySet keys, long fencingToken, KeySet granted) implements Reply {
        @Override
        public MatrixRow row() {
            return MatrixRow.R3;
        }
    }

    /**
     * A grant whose lease had expired was ended: by a new acquire (case A2 of the specification), by a handover to a
     * waiter, or by the periodic cleanup of expired keys.
     */
    record Expired(KeySet keys, long owner, long fencingToken, long heldNanos) implements Effect {
        @Override
        public MatrixRow row() {
            return MatrixRow.EXPIRY;
        }
    }

    /**
     * A lease expired and the key has no waiters. The key stays in the lock table until it is acquired, released, or
     * deleted by the cleanup of expired keys.
     */
    record Lapsed(KeySet keys, long owner, long fencingToken) implements Effect {
        @Override
        public MatrixRow row() {
            return MatrixRow.EXPIRY;
        }
    }

    /** A waiter was removed because its connection closed. */
    record WaiterDropped(Requester requester, KeySet keys, long owner, long waitedNanos) implements Effect {
        @Override
        public MatrixRow row() {
            return MatrixRow.DISCONNECT;
        }
    }

    /**
     * A grant that never reached its client has ended, because the reply could not be delivered or because the client's
     * retry replaced the grant.
     */
    record GrantReturned(KeySet keys, long owner, long fencingToken) implements Effect {
        @Override
        public MatrixRow row() {
            return MatrixRow.DISCONNECT;
        }
    }

    /** The limit that caused a {@link Busy} reply. */
    enum Limit {
        WAITERS_PER_KEY,
        WAITERS,
        KEYS,
        PIPELINED_PER_CONNECTION
    }
}
