package io.ticketing.app.operations.state;

import io.ticketing.problem.Problem;
import java.util.List;
import java.util.Map;

/**
 * The status of a request, including what the observed keys and events revealed after it ended. All implementations are
 * immutable.
 */
public sealed interface RequestStatus {
    /** The request has been sent or is waiting to be sent. */
    record Running() implements RequestStatus {}

    /**
     * The lock was granted to this console.
     *
     * @param fencingToken the unsigned token, which is never 0
     * @param held false once the server has reported that the lock is no longer held with this token
     */
    record Granted(long fencingToken, boolean held) implements RequestStatus {}

    /**
     * The server granted the key, but no reply said so, and the lock was over before the console could show it as held.
     * So the operator never had it, and has lost nothing.
     *
     * @param fencingToken the unsigned token that was observed
     */
    record Unreceived(long fencingToken) implements RequestStatus {}

    /** The wait timed out before the lock became free. */
    record TimedOut() implements RequestStatus {}

    /** The operator withdrew the acquire, and no grant for it arrived. */
    record Cancelled() implements RequestStatus {}

    /** The server rejected the request because one of its limits was reached. */
    record Busy() implements RequestStatus {}

    /** The lock was released. {@code holder} is the key's next holder, as far as it is known. */
    record Released(NextHolder holder) implements RequestStatus {}

    /**
     * Nothing was released, because the token is not the current one. {@code now} is the key's holder, as far as it is
     * known.
     */
    record NotCurrent(NextHolder now) implements RequestStatus {}

    /**
     * A release got no reply, but the server has reported that the token is no longer current. The cause may or may not
     * have been this request.
     */
    record NoLongerHeld(NextHolder now) implements RequestStatus {}

    /** The request was not sent, or the server refused it, so it had no effect. */
    record Refused(Problem problem) implements RequestStatus {}

    /** The request was sent but got no reply. The observed keys and events may still reveal its outcome. */
    record Unknown(Problem problem) implements RequestStatus {}

    /** An acquire got no reply, and a later snapshot shows that the request does not hold the lock. */
    record NotHeld() implements RequestStatus {}

    /** A release got no reply, and a later snapshot shows that the key is still held with that token. */
    record StillHeld() implements RequestStatus {}

    /** The console disconnected before the reply arrived, so the outcome will stay unknown. */
    record Left() implements RequestStatus {}

    /**
     * The status of a force release of several locks.
     *
     * @param releases one release for each lock, in the order in which they end
     * @param indexByToken the index in {@code releases} for each fencing token
     */
    record Batch(List<RequestEntry> releases, Map<Long, Integer> indexByToken) implements RequestStatus {
        /** Returns the number of releases whose status has this type. */
        public long count(Class<? extends RequestStatus> type) {
            return releases.stream()
                    .map(RequestEntry::status)
                    .filter(type::isInstance)
                    .count();
        }
    }

    /** The holder of a key after a release. */
    sealed interface NextHolder {
        /** The server has not reported the next holder yet. */
        record NotYetKnown() implements NextHolder {}

        /** The key is free. */
        record Nobody() implements NextHolder {}

        /** Another client holds the key. The owner and the token are unsigned. */
        record HeldBy(long owner, long fencingToken, String address) implements NextHolder {}
    }

    /**
     * Combines this status with the status that was observed. An observation adds details to a reply but never
     * contradicts it. If there was no reply, the observed status is used.
     */
    default RequestStatus combinedWith(RequestStatus shown) {
        return switch (this) {
            case Granted mine when shown instanceof Granted same && same.fencingToken() == mine.fencingToken() -> same;
            case Released _ when shown instanceof NoLongerHeld known -> new Released(known.now());
            case NotCurrent _ when shown instanceof NoLongerHeld known -> new NotCurrent(known.now());
            case NoLongerHeld _ when shown instanceof NoLongerHeld known -> known;
            case Unreceived _
            when shown instanceof Granted seen -> seen.held() ? seen : new Unreceived(seen.fencingToken());
            case Unknown _, NotHeld _, StillHeld _ -> shown instanceof Running ? this : shown;
            case Granted _, Unreceived _, Released _, NotCurrent _, NoLongerHeld _, Cancelled _ -> this;
            case Running _, TimedOut _, Busy _, Refused _, Left _, Batch _ -> this;
        };
    }

    /** Returns whether the request has ended without doing what was asked, or without telling whether it did. */
    default boolean isFailure() {
        return switch (this) {
            case TimedOut _, Busy _, NotCurrent _, Refused _, Unknown _, NotHeld _, StillHeld _, Left _, Unreceived _ ->
                true;
            case Running _, Granted _, Cancelled _, Released _, NoLongerHeld _ -> false;
            case Batch batch ->
                batch.releases().stream().anyMatch(each -> each.status().isFailure());
        };
    }

    /** Returns whether this is a finished release whose next holder is not yet known. */
    default boolean isIncomplete() {
        return switch (this) {
            case Released released -> released.holder() instanceof NextHolder.NotYetKnown;
            case NotCurrent notCurrent -> notCurrent.now() instanceof NextHolder.NotYetKnown;
            case NoLongerHeld gone -> gone.now() instanceof NextHolder.NotYetKnown;
            case Running _,
                    Granted _,
                    Unreceived _,
                    TimedOut _,
                    Cancelled _,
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
