package io.ticketing.app.state;

import io.ticketing.problem.Problem;
import java.util.List;
import java.util.Map;

/** Where a request stands, and afterwards what the server's state and events told about it. Immutable. */
public sealed interface RequestStatus {
    /** Sent or waiting to be sent. */
    record Running() implements RequestStatus {}

    /**
     * The lock was granted to us.
     *
     * @param fencingToken unsigned, never 0
     * @param held false once the server has shown that it is no longer ours
     */
    record Granted(long fencingToken, boolean held) implements RequestStatus {}

    /** The wait ended. */
    record TimedOut() implements RequestStatus {}

    /** A limit is reached. */
    record Busy() implements RequestStatus {}

    /** Given back; what came after, as far as the server has shown. */
    record Released(After after) implements RequestStatus {}

    /** The token is not the current one: nothing was released. What holds the key now, as far as known. */
    record NotCurrent(After now) implements RequestStatus {}

    /**
     * No reply to a release came, but the server has shown that the token is not the current one any more, be it by this
     * request or by another cause.
     */
    record NoLongerHeld(After now) implements RequestStatus {}

    /** Nothing was sent or done, for a reason. */
    record Refused(Problem problem) implements RequestStatus {}

    /** Sent, and no reply came; what the server shows may tell. */
    record Unknown(Problem problem) implements RequestStatus {}

    /** No reply to an acquire came, and the state, read again since, shows that the lock is not held by this request. */
    record NotHeld() implements RequestStatus {}

    /** No reply to a release came, and the state, read again since, shows the key still held with that token. */
    record StillHeld() implements RequestStatus {}

    /** The console left the server before the reply came; nothing will tell any more. */
    record Left() implements RequestStatus {}

    /**
     * Where a force release of several locks stands.
     *
     * @param releases one for each lock; they end in this order
     * @param placeByToken the index in {@code releases} for each fencing token
     */
    record Batch(List<RequestEntry> releases, Map<Long, Integer> placeByToken) implements RequestStatus {
        /** How many of the releases have a status of this type. */
        public long count(Class<? extends RequestStatus> type) {
            return releases.stream()
                    .map(RequestEntry::status)
                    .filter(type::isInstance)
                    .count();
        }
    }

    /** What holds a key after a release. */
    sealed interface After {
        /** The server has not shown it yet. */
        record NotYetKnown() implements After {}

        /** Nobody holds it. */
        record Nobody() implements After {}

        /** Somebody else holds it; owner and token are unsigned. */
        record HeldBy(long owner, long fencingToken, String address) implements After {}
    }

    /**
     * This status in the light of what the server has shown. A reply is never contradicted, only completed; without a reply
     * what was shown counts.
     */
    default RequestStatus given(RequestStatus shown) {
        return switch (this) {
            case Granted mine when shown instanceof Granted same && same.fencingToken() == mine.fencingToken() -> same;
            case Released _ when shown instanceof NoLongerHeld known -> new Released(known.now());
            case NotCurrent _ when shown instanceof NoLongerHeld known -> new NotCurrent(known.now());
            case NoLongerHeld _ when shown instanceof NoLongerHeld known -> known;
            case Unknown _, NotHeld _, StillHeld _ -> shown instanceof Running ? this : shown;
            case Granted _, Released _, NotCurrent _, NoLongerHeld _ -> this;
            case Running _, TimedOut _, Busy _, Refused _, Left _, Batch _ -> this;
        };
    }

    /** This status once the server was started anew, and has forgotten every lock. */
    default RequestStatus afterRestart(boolean isAcquire) {
        return switch (this) {
            case Granted granted -> new Granted(granted.fencingToken(), false);
            case Unknown _ -> isAcquire ? this : new NoLongerHeld(new After.NotYetKnown());
            case Released _, NotCurrent _, NoLongerHeld _, NotHeld _, StillHeld _ -> this;
            case Running _, TimedOut _, Busy _, Refused _, Left _, Batch _ -> this;
        };
    }

    /** Whether what came after a release is still to be shown. */
    default boolean isIncomplete() {
        return switch (this) {
            case Released released -> released.after() instanceof After.NotYetKnown;
            case NotCurrent notCurrent -> notCurrent.now() instanceof After.NotYetKnown;
            case NoLongerHeld gone -> gone.now() instanceof After.NotYetKnown;
            case Running _,
                    Granted _,
                    TimedOut _,
                    Busy _,
                    Refused _,
                    Unknown _,
                    NotHeld _,
                    StillHeld _,
                    Left _,
                    Batch _ -> false;
        };
    }
}
