package io.ticketing.observer;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.protocol.WireVersion;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request or an outcome, as a server reported it. Numbers that do not apply to the event's kind are 0. This record is
 * frozen as version 0.1.0 released it; {@link ReportedEvent} also has the newer fields.
 *
 * @param sequence the event's number; the server counts from 1 without gaps
 * @param row the rule of the lock specification that applied, such as A4; null for a request, whose outcome is a later
 *     event
 * @param cause what freed the key, for a grant from the queue; otherwise null
 * @param atNanos when it happened, by the local monotonic clock
 * @param wallMillis when it happened, by the server's wall clock, in milliseconds since 1970
 * @param keys the key, or all keys of a set
 * @param fencingToken the token that was granted, released, expired or offered
 * @param previousToken for a grant, the key's previous token, or 0 if it had none
 * @param queuePosition for a queued request, its position; the first waiter has 1
 * @param currentToken for a release that was not current, the token that holds the key, or 0 if none does
 */
public record ObservedEvent(
        long sequence,
        Kind kind,
        @Nullable MatrixRow row,
        @Nullable MatrixRow cause,
        long atNanos,
        long wallMillis,
        List<Key> keys,
        long owner,
        long fencingToken,
        long previousToken,
        long connection,
        String address,
        int waitSeconds,
        int leaseSeconds,
        long waitedMillis,
        long heldMillis,
        int queuePosition,
        long currentToken,
        long currentOwner,
        WireVersion wire) {
    /** The kinds of events. */
    public enum Kind {
        ACQUIRE_REQUESTED,
        RELEASE_REQUESTED,
        QUEUED,
        GRANTED,
        TIMED_OUT,
        BUSY,
        RELEASED,
        NOT_CURRENT,
        EXPIRED,
        WAITER_DROPPED,
        GRANT_RETURNED
    }
}
