package io.ticketing.app.insight;

import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ObservedKey;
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
        /** Released by another client than its holder. */
        FORCED,
        EXPIRED,
        RETURNED,
        GRANTED,
        TIMED_OUT,
        DROPPED,
        /** It is over, and its end was not seen. */
        NOT_SEEN
    }

    /**
     * Of a hold or wait.
     *
     * @param begin the event that granted or queued it
     * @param fencingToken with which a wait ended, or 0
     */
    static Bar from(ObservedEvent begin, long toNanos, Ending outcome, long fencingToken) {
        boolean isHold = begin.kind() == ObservedEvent.Kind.GRANTED;
        return new Bar(
                isHold ? Kind.HOLD : Kind.WAIT,
                isHold ? begin.fencingToken() : begin.sequence(),
                begin.keys(),
                begin.owner(),
                begin.connection(),
                begin.address(),
                isHold ? begin.fencingToken() : fencingToken,
                begin.cause() == null ? 0 : begin.previousToken(),
                true,
                begin.atNanos(),
                toNanos,
                outcome);
    }

    /** Its beginning was not seen; how long it lasted came with its end. */
    static Bar until(ObservedEvent end, Kind kind, long lastedNanos, Ending outcome) {
        return new Bar(
                kind,
                end.sequence(),
                end.keys(),
                end.owner(),
                end.connection(),
                end.address(),
                end.fencingToken(),
                0,
                false,
                end.atNanos() - lastedNanos,
                end.atNanos(),
                outcome);
    }

    /** Of a hold that goes on and that only the state tells of. */
    static Bar of(ObservedKey state, ObservedHolder holder, long nowNanos) {
        return new Bar(
                Kind.HOLD,
                holder.fencingToken(),
                state.grantedKeys().keys(),
                holder.owner(),
                holder.connection(),
                holder.address(),
                holder.fencingToken(),
                0,
                false,
                holder.grantedNanos(),
                nowNanos,
                Ending.LASTS);
    }

    boolean isOf(Subject subject) {
        return switch (subject) {
            case Subject.OfKey(Key key) -> keys.contains(key);
            case Subject.OfOwner wanted -> wanted.equals(new Subject.OfOwner(owner));
            case Subject.OfConnection(long number, String _) -> connection == number;
            case Subject.OfAddress wanted -> wanted.equals(Subject.hostOf(address));
        };
    }
}
