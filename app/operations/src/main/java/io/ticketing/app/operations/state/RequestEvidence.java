package io.ticketing.app.operations.state;

import io.ticketing.app.operations.state.RequestStatus.NextHolder;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Infers the outcome of a request from the observed keys and events. Events are exact, but the key state may skip
 * intermediate steps. The key state may also be older than a reply, because the two arrive over separate connections.
 */
final class RequestEvidence {
    private static final NextHolder NOT_YET_KNOWN = new NextHolder.NotYetKnown();

    /** How long a request may still be on its way, or wait for an election, after the client has given up. */
    private static final long LATE_SECONDS = 60;

    private RequestEvidence() {}

    /** Updates an acquire from the holder of its key. */
    static RequestEntry acquired(RequestEntry entry, Witness witness) {
        ObservedHolder holder = witness.holderFor(entry);
        if (holder != null
                && entry.fencingToken() == 0
                && (isAnswerTo(entry, holder) || isNamedByReply(entry, holder))
                && isNewGrant(entry, holder.fencingToken())) {
            return granted(entry, holder.fencingToken(), true);
        }
        boolean isOver = entry.lock()
                .flatMap(OwnLock::end)
                .filter(end -> end.cause() != LockEnd.Cause.UNSEEN)
                .isPresent();
        if (isOver || entry.knownToken() == 0) {
            return entry;
        }
        return switch (witness.on(entry)) {
            case HELD -> granted(entry, entry.knownToken(), true);
            case GONE -> granted(entry, entry.knownToken(), false);
            case UNDECIDED -> entry;
        };
    }

    /** A grant that was doubted because of another server is the chosen one's if that shows its token with its owner. */
    private static boolean isNamedByReply(RequestEntry entry, ObservedHolder holder) {
        return entry.status() instanceof RequestStatus.Unknown
                && entry.hasOwner(holder.owner(), holder.wire())
                && entry.lastAttempt()
                        .flatMap(Attempt::reply)
                        .filter(reply -> reply.fencingToken() == holder.fencingToken())
                        .isPresent();
    }

    /** Returns whether this holder of the entry's key is the server's reaction to this acquire. */
    static boolean isAnswerTo(RequestEntry entry, ObservedHolder holder) {
        return entry.isKnownBy(holder.owner(), holder.wire()) && isInTime(entry, holder.grantedNanos());
    }

    /** Returns whether this event of the entry's key is the server's reaction to this acquire. */
    static boolean isAnswerTo(RequestEntry entry, ReportedEvent event) {
        return entry.isKnownBy(event) && isInTime(entry, event.atNanos());
    }

    /** Any owner can be used again after the wait. */
    private static boolean isInTime(RequestEntry entry, long decidedNanos) {
        long lastNanos = entry.isRunning() ? entry.waitEndNanos() : entry.endedNanos();
        return decidedNanos - entry.startedNanos() >= 0
                && decidedNanos - lastNanos <= TimeUnit.SECONDS.toNanos(entry.waitSeconds() + LATE_SECONDS);
    }

    private static RequestEntry granted(RequestEntry entry, long fencingToken, boolean held) {
        return entry.withObservedStatus(new RequestStatus.Granted(fencingToken, held));
    }

    /**
     * Updates a release from the holder of its key.
     *
     * @param lock the acquire whose lock it releases, if that is the operator's. Keys that cannot judge the lock cannot
     *     judge its release
     */
    static RequestEntry released(RequestEntry entry, Optional<RequestEntry> lock, Witness witness) {
        if (isKnown(entry)
                || lock.filter(own -> own.isHeld() && witness.on(own) == Witness.Verdict.UNDECIDED)
                        .isPresent()) {
            return entry;
        }
        ObservedHolder holder = witness.keys().holder(entry.key());
        if (holder == null) {
            return witness.isFreshAndCurrent() ? gone(entry, new NextHolder.Nobody()) : entry;
        }
        boolean before = entry.status() instanceof RequestStatus.Released
                && Long.compareUnsigned(holder.fencingToken(), entry.fencingToken()) < 0;
        return before || holder.fencingToken() == entry.fencingToken() ? entry : gone(entry, heldBy(holder));
    }

    private static boolean isKnown(RequestEntry entry) {
        return entry.observedStatus() instanceof RequestStatus.NoLongerHeld gone
                && !(gone.now() instanceof NextHolder.NotYetKnown);
    }

    private static RequestEntry gone(RequestEntry entry, NextHolder now) {
        return entry.withObservedStatus(new RequestStatus.NoLongerHeld(now));
    }

    static NextHolder heldBy(ObservedHolder holder) {
        return new NextHolder.HeldBy(holder.owner(), holder.fencingToken(), holder.address());
    }

    /**
     * Updates an entry whose reply was lost, after a new snapshot has been read. If the snapshot does not show the
     * request's effect, the request had none.
     */
    static RequestEntry bySnapshot(RequestEntry entry, @Nullable ObservedHolder holder) {
        if (!(entry.status() instanceof RequestStatus.Unknown unknown) || OtherServer.isDoubt(unknown)) {
            return entry;
        }
        if (entry.isAcquire()) {
            return holder != null && entry.hasOwner(holder.owner(), holder.wire())
                    ? entry
                    : entry.withStatus(new RequestStatus.NotHeld());
        }
        boolean still = holder != null && holder.fencingToken() == entry.fencingToken();
        return still ? entry.withStatus(new RequestStatus.StillHeld()) : entry;
    }

    /** Updates the entry from an event of its key. */
    static RequestEntry byEvent(RequestEntry entry, ReportedEvent event, KeyMirror keys) {

        return entry.isAcquire() ? acquireEvent(entry, event) : releaseEvent(entry, event, keys);
    }

    private static RequestEntry acquireEvent(RequestEntry entry, ReportedEvent event) {
        boolean answer = isAnswerTo(entry, event);
        // An attempt that waits behind the lock of an earlier one is refused, but the request was granted.
        boolean isRefusal = answer && entry.observedToken() == 0;
        return switch (event.kind()) {
            case GRANTED ->
                answer && isNewGrant(entry, event.fencingToken()) ? granted(entry, event.fencingToken(), true) : entry;
            case TIMED_OUT -> isRefusal ? entry.withObservedStatus(new RequestStatus.TimedOut()) : entry;
            case BUSY -> isRefusal ? entry.withObservedStatus(new RequestStatus.Busy()) : entry;
            case RELEASED, EXPIRED, GRANT_RETURNED -> noLongerOurs(entry, entry.key(), event.fencingToken());
            case ACQUIRE_REQUESTED, RELEASE_REQUESTED, QUEUED, NOT_CURRENT, WAITER_DROPPED -> entry;
        };
    }

    /** The key's state or a reply may have overtaken the event, and shown that this grant has ended since. */
    private static boolean isNewGrant(RequestEntry entry, long fencingToken) {
        return Long.compareUnsigned(fencingToken, entry.observedToken()) > 0
                && (entry.fencingToken() == 0 || entry.fencingToken() == fencingToken);
    }

    /** Marks the lock as no longer held if the entry is the acquire that was granted this token on this key. */
    static RequestEntry noLongerOurs(RequestEntry entry, Key key, long fencingToken) {
        boolean ours = entry.key().equals(key) && entry.isGrantOf(fencingToken);
        return ours ? granted(entry, fencingToken, false) : entry;
    }

    private static RequestEntry releaseEvent(RequestEntry entry, ReportedEvent event, KeyMirror keys) {
        long token = entry.fencingToken();
        return switch (event.kind()) {
            case RELEASED -> event.fencingToken() == token ? releasedBy(entry, event) : entry;
            case GRANTED ->
                event.previousToken() == token
                        ? gone(entry, new NextHolder.HeldBy(event.owner(), event.fencingToken(), event.address()))
                        : entry;
            case NOT_CURRENT ->
                event.fencingToken() == token && !(entry.status() instanceof RequestStatus.Released)
                        ? gone(entry, current(event, keys.holder(entry.key())))
                        : entry;
            case ACQUIRE_REQUESTED, RELEASE_REQUESTED, QUEUED, TIMED_OUT, BUSY -> entry;
            case EXPIRED, WAITER_DROPPED, GRANT_RETURNED -> entry;
        };
    }

    /**
     * Updates the operator's release request from the event that reports the release. If the key went to a waiter, the
     * next holder is known only from the grant event that follows.
     */
    private static RequestEntry releasedBy(RequestEntry entry, ReportedEvent event) {
        if (event.row() == MatrixRow.R2) {
            return gone(entry, new NextHolder.Nobody());
        }
        return isKnown(entry) ? entry : gone(entry, NOT_YET_KNOWN);
    }

    private static NextHolder current(ReportedEvent event, @Nullable ObservedHolder holder) {
        if (event.currentToken() == 0) {
            return new NextHolder.Nobody();
        }
        return holder != null && holder.fencingToken() == event.currentToken() ? heldBy(holder) : NOT_YET_KNOWN;
    }
}
