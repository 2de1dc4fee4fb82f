package io.ticketing.app.insight.locks;

import io.ticketing.app.insight.client.Subject;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ObservedKey;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.OptionalLong;

/**
 * A hold or a wait, from its beginning to its end. Instants are local monotonic. Immutable.
 *
 * @param sequence tells it from others of its kind
 * @param owner unsigned
 * @param fencingToken of a hold; of a wait, that with which it ended, 0 if it ended without; unsigned
 * @param previousToken of a hold that was handed over, the one before; else 0
 * @param beginSeen whether its beginning was seen, or worked out from its end
 * @param toNanos its end, or while it lasts the instant of the snapshot
 * @param lateReleaseNanos when the holder of an expired hold sent its release, if that was seen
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
        Ending outcome,
        OptionalLong lateReleaseNanos) {
    /** What it is. */
    public enum Kind {
        HOLD,
        WAIT
    }

    /** How it ended. */
    public enum Ending {
        LASTS,
        RELEASED,
        /** This console released it by force. */
        FORCED,
        /** It was released from another host than its holder's. That may be an operator, or a client that was given the token. */
        RELEASED_ELSEWHERE,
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
    public static Bar from(ObservedEvent begin, long toNanos, Ending outcome, long fencingToken) {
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
                outcome,
                OptionalLong.empty());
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
                outcome,
                OptionalLong.empty());
    }

    /** Of a hold that goes on and that only the state tells of. */
    public static Bar of(ObservedKey state, ObservedHolder holder, long nowNanos) {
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
                Ending.LASTS,
                OptionalLong.empty());
    }

    /** Returns this expired hold with the instant at which its holder sent the release. */
    public Bar releasedLateAt(long nanos) {
        return new Bar(
                kind,
                sequence,
                keys,
                owner,
                connection,
                address,
                fencingToken,
                previousToken,
                beginSeen,
                fromNanos,
                toNanos,
                outcome,
                OptionalLong.of(nanos));
    }

    /** Returns whether it concerns this key or client. */
    public boolean isOf(Subject subject) {
        return switch (subject) {
            case Subject.OfKey(Key key) -> keys.contains(key);
            case Subject.OfOwner wanted -> wanted.equals(new Subject.OfOwner(owner));
            case Subject.OfConnection(long number, String _) -> connection == number;
            case Subject.OfAddress wanted -> wanted.equals(Subject.hostOf(address));
        };
    }
}
