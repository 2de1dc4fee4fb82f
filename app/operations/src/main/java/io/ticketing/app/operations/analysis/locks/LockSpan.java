package io.ticketing.app.operations.analysis.locks;

import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.state.ExplainedRelease;
import io.ticketing.app.operations.state.ExplainedReleases;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * A hold or a wait from its start to its end, shown as one bar in a timeline. Times are from the local monotonic clock.
 * Instances are immutable.
 *
 * @param sequence distinguishes a hold from other holds, or a wait from other waits
 * @param owner the unsigned owner id that the client sent with the request
 * @param fencingToken the unsigned token of a hold; for a wait, the token that it was granted, or 0 if it was not
 *     granted
 * @param beginSeen true if the start was observed, false if it was inferred
 * @param sinceNanos the instant from which the age counts. It precedes {@code fromNanos} if a waiting client has asked
 *     again after a restart or a failover
 * @param toNanos the end, or the time of the snapshot if the hold or wait is still in progress
 * @param leaseEndsNanos when the lease of a hold ends, or would have ended without the release, if that is known
 * @param lateReleaseNanos when the holder sent its release, if that release was seen and came after the end of the lease or a force release
 */
public record LockSpan(
        Kind kind,
        long sequence,
        List<Key> keys,
        long owner,
        long connection,
        String address,
        long fencingToken,
        boolean beginSeen,
        long sinceNanos,
        long fromNanos,
        long toNanos,
        SpanOutcome outcome,
        OptionalLong leaseEndsNanos,
        OptionalLong lateReleaseNanos) {
    public enum Kind {
        HOLD,
        WAIT
    }

    /** The way in which a hold or wait ended. */
    public enum SpanOutcome {
        LASTS,
        RELEASED,
        /** The server reports that another client than the holder released the key, or this console did so. */
        FORCED,
        /**
         * The key was released from a different host or under a different token name than its holder's, either by an operator or by a client that was
         * given the token.
         */
        RELEASED_ELSEWHERE,
        EXPIRED,
        RETURNED,
        GRANTED,
        TIMED_OUT,
        DROPPED,
        /** The hold or wait is over, but the event that ended it was not seen. */
        NOT_SEEN
    }

    /**
     * Creates a hold or wait from the event that began it.
     *
     * @param begin the event that granted or queued the request
     * @param fencingToken the token that a wait was granted, or 0
     */
    public static LockSpan from(ReportedEvent begin, long toNanos, SpanOutcome outcome, long fencingToken) {
        boolean isHold = begin.kind() == ObservedEvent.Kind.GRANTED;
        return new LockSpan(
                isHold ? Kind.HOLD : Kind.WAIT,
                isHold ? begin.fencingToken() : begin.sequence(),
                begin.keys(),
                begin.owner(),
                begin.connection(),
                begin.address(),
                isHold ? begin.fencingToken() : fencingToken,
                true,
                begin.atNanos(),
                begin.atNanos(),
                toNanos,
                outcome,
                isHold && begin.leaseSeconds() > 0
                        ? OptionalLong.of(begin.atNanos() + TimeUnit.SECONDS.toNanos(begin.leaseSeconds()))
                        : OptionalLong.empty(),
                OptionalLong.empty());
    }

    /** Creates the span of a wait's newest request. */
    public static LockSpan from(Wait wait, long toNanos, SpanOutcome outcome, long fencingToken) {
        return from(wait.queued(), toNanos, outcome, fencingToken)
                .with(wait.sinceNanos(), toNanos, OptionalLong.empty(), OptionalLong.empty());
    }

    /**
     * Creates a hold or wait whose start was not seen, from the event that ended it and the duration that the event
     * reports.
     */
    static LockSpan until(ReportedEvent end, Kind kind, long lastedNanos, SpanOutcome outcome) {
        boolean isOtherHolder =
                !end.holderAddress().isEmpty() && !end.holderAddress().equals(end.address());
        return new LockSpan(
                kind,
                end.sequence(),
                end.keys(),
                end.owner(),
                isOtherHolder ? 0 : end.connection(),
                isOtherHolder ? end.holderAddress() : end.address(),
                end.fencingToken(),
                false,
                end.atNanos() - lastedNanos,
                end.atNanos() - lastedNanos,
                end.atNanos(),
                outcome,
                OptionalLong.empty(),
                OptionalLong.empty());
    }

    /**
     * Creates a hold that is still in progress and whose grant event was not seen, from the holder that the server
     * reports for the key.
     */
    public static LockSpan of(ReportedKey state, ObservedHolder holder, long nowNanos) {
        return new LockSpan(
                Kind.HOLD,
                holder.fencingToken(),
                state.grantedKeys().keys(),
                holder.owner(),
                holder.openConnection(),
                holder.address(),
                holder.fencingToken(),
                false,
                holder.grantedNanos(),
                holder.grantedNanos(),
                nowNanos,
                SpanOutcome.LASTS,
                OptionalLong.of(holder.leaseEndsNanos()),
                OptionalLong.empty());
    }

    /** Returns a copy of this hold with the time at which its holder sent the release, after it had lost the lock. */
    public LockSpan releasedLateAt(long nanos) {
        return with(sinceNanos, toNanos, leaseEndsNanos, OptionalLong.of(nanos));
    }

    /** Returns a copy of this hold with another end of its lease, which is empty if it is unknown. */
    public LockSpan withLeaseEnd(OptionalLong nanos) {
        return nanos.equals(leaseEndsNanos) ? this : with(sinceNanos, toNanos, nanos, lateReleaseNanos);
    }

    /** Returns a copy that ends at another instant. */
    public LockSpan endingAt(long nanos) {
        return with(sinceNanos, nanos, leaseEndsNanos, lateReleaseNanos);
    }

    private LockSpan with(long since, long to, OptionalLong leaseEnd, OptionalLong lateRelease) {
        return new LockSpan(
                kind,
                sequence,
                keys,
                owner,
                connection,
                address,
                fencingToken,
                beginSeen,
                since,
                fromNanos,
                to,
                outcome,
                leaseEnd,
                lateRelease);
    }

    /** Returns who has ended this hold by force and why, if the journal tells. */
    public Optional<ExplainedRelease> explanationIn(ExplainedReleases releases) {
        if (kind != Kind.HOLD) {
            return Optional.empty();
        }
        return switch (outcome) {
            case FORCED, RELEASED_ELSEWHERE -> releases.byOther(keys, fencingToken, "");
            case RELEASED, NOT_SEEN -> releases.confirmed(keys, fencingToken);
            case LASTS, EXPIRED, RETURNED, GRANTED, TIMED_OUT, DROPPED -> Optional.empty();
        };
    }

    /** Returns whether this hold or wait involves the given key, owner id, connection or host. */
    public boolean belongsTo(Subject subject) {
        return switch (subject) {
            case Subject.OfKey(Key key) -> keys.contains(key);
            case Subject.OfPattern(KeyPattern pattern) -> keys.stream().anyMatch(pattern::matches);
            case Subject.OfOwner wanted -> wanted.equals(new Subject.OfOwner(owner));
            case Subject.OfConnection(long number, String _) -> connection == number;
            case Subject.OfAddress wanted -> wanted.includes(address);
            case Subject.OfName _ -> false;
        };
    }
}
