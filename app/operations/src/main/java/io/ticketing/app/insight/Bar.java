package io.ticketing.app.insight;

import io.ticketing.protocol.Key;
import java.util.List;

/**
 * A hold or a wait, from its beginning to its end. Instants are local monotonic. Immutable.
 *
 * @param sequence tells it from others of its kind
 * @param owner unsigned
 * @param fencingToken of a hold; of a wait, that with which it ended, 0 if it ended without; unsigned
 * @param previousToken of a hold that was handed over, the one before; else 0
 * @param beginSeen whether its beginning was seen, or worked out from its end
 * @param toNanos its end, or while it lasts the instant of the snapshot
 */
public record Bar(
        Kind kind,
        long sequence,
        List<Key> keys,
        long owner,
        long connection,
        String address,
        long fencingToken,
        long previousToken,
        boolean beginSeen,
        long fromNanos,
        long toNanos,
        Ending outcome) {
    /** What it is. */
    public enum Kind {
        HOLD,
        WAIT
    }

    /** How it ended. */
    public enum Ending {
        LASTS,
        RELEASED,
        EXPIRED,
        RETURNED,
        GRANTED,
        TIMED_OUT,
        DROPPED,
        /** It is over, and its end was not seen. */
        NOT_SEEN
    }

    boolean isOf(Subject subject) {
        return RequestSubjects.isOf(subject, keys, owner, connection, address);
    }
}
