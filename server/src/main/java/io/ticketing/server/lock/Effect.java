package io.ticketing.server.lock;

import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.MatrixRow;
import org.jspecify.annotations.Nullable;

/**
 * Something that a command caused. Effects are emitted in the order in which they happen, and each names its row of the
 * specification. A {@link Reply} is also sent to the client whose request it answers.
 */
public sealed interface Effect {
    /** Returns the row of {@code docs/matrix.md} that produced this effect. */
    MatrixRow row();

    KeySet keys();

    /** An effect that answers a request. Each request gets exactly one, immediately or later. */
    sealed interface Reply extends Effect {
        Requester requester();
    }

    /**
     * The request was queued (row A4). Position 1 is the head; for a key set it is the position in the longest of its
     * queues.
     */
    record Queued(Requester requester, KeySet keys, long owner, long waitNanos, long leaseNanos, int position)
            implements Effect {
        @Override
        public MatrixRow row() {
            return MatrixRow.A4;
        }
    }

    /**
     * The keys were granted, either immediately (rows A1 and A2) or from the queue (row A4).
     *
     * @param cause for a grant from the queue, what freed the keys: R1, EXPIRY, DISCONNECT, or A4 if a key set ahead in
     *     the queue timed out; null for an immediate grant, except for a {@linkplain #isReclaim reclaim}
     * @param previousToken the token of the keys' previous grant (the highest, for a key set), or 0 if there was none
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
         * Returns whether this grant replaces an inherited grant, which the preceding {@link GrantReturned} has ended.
         */
        public boolean isReclaim() {
            return row == MatrixRow.A2 && cause == MatrixRow.DISCONNECT;
        }
    }

    /**
     * The keys were not granted, either because the request would not wait (row A3) or because its wait timed out (row
     * A4).
     */
    record TimedOut(Requester requester, MatrixRow row, KeySet keys, long owner, long waitedNanos) implements Reply {}

    /** The acquire was refused because a limit was reached (row A5). */
    record Busy(Requester requester, KeySet keys, long owner, Limit limit) implements Reply {
        @Override
        public MatrixRow row() {
            return MatrixRow.A5;
        }
    }

    /**
     * The keys were released. In row R2 they are deleted. In row R1 they have waiters, and a {@link Granted} follows
     * unless all the waiters still need other keys.
     */
    record Released(Requester requester, MatrixRow row, KeySet keys, long owner, long fencingToken, long heldNanos)
            implements Reply {}

    /**
     * The release had no effect (row R3 or R4). {@code currentToken} and {@code currentOwner} identify the current
     * holder, or are 0 if there is none.
     */
    record NotCurrent(
            Requester requester, MatrixRow row, KeySet keys, long fencingToken, long currentToken, long currentOwner)
            implements Reply {}

    /**
     * The release named a current token but the wrong set of keys (row R3). Wire 0.4 has an error for this; wire 0.3
     * answers N.
     */
    record OtherKeySet(Requester requester, KeySet keys, long fencingToken, KeySet granted) implements Reply {
        @Override
        public MatrixRow row() {
            return MatrixRow.R3;
        }
    }

    /** An expired grant was ended by a new acquire (row A2), a handover or the sweep. */
    record Expired(KeySet keys, long owner, long fencingToken, long heldNanos) implements Effect {
        @Override
        public MatrixRow row() {
            return MatrixRow.EXPIRY;
        }
    }

    /** A lease expired and the key has no waiters. The key stays registered until it is acquired, released or swept. */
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
     * A grant that never reached its client has ended, because it could not be delivered or because the client
     * reclaimed it.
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
