package io.ticketing.app.operations.state;

import io.ticketing.app.operations.state.clients.HandOwners;
import io.ticketing.app.operations.state.clients.OwnerSeries;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.WireVersion;
import io.ticketing.wire.OwnerInRequestId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The one record of an operator's request: what was asked, each attempt to send it, its outcome, and the end of the lock
 * that it got. This record is immutable.
 *
 * @param id an increasing number that is unique within this console
 * @param owner the unsigned owner id that is sent with an acquire
 * @param fencingToken the unsigned token to release, or the token that an acquire has received (0 until then)
 * @param startedNanos the local monotonic instant at which the request started
 * @param endedNanos the instant at which the request ended, or 0 while it runs
 * @param reason the reason that the operator gave for a force release
 * @param observedStatus the status according to the observed keys and events, which may arrive before the reply
 * @param attempts the attempts, oldest first
 * @param lock the lock that an acquire was granted, according to its reply or to what was observed
 */
public record RequestEntry(
        long id,
        Kind kind,
        Key key,
        int waitSeconds,
        int leaseSeconds,
        long owner,
        long fencingToken,
        long startedNanos,
        long endedNanos,
        String reason,
        RequestOrigin origin,
        RequestStatus status,
        RequestStatus observedStatus,
        List<Attempt> attempts,
        Optional<OwnLock> lock) {
    private static final RequestStatus RUNNING = new RequestStatus.Running();

    public enum Kind {
        ACQUIRE,
        RELEASE,
        FORCE_RELEASE,
        /**
         * A force release of several locks. The entry's key is the first of them, and its status is a {@link
         * RequestStatus.Batch}.
         */
        FORCE_RELEASE_BATCH
    }

    /**
     * A protocol message that was sent or received.
     *
     * @param wire the protocol version of the connection
     * @param bytes the message's bytes, which must not be modified
     */
    @SuppressWarnings("ArrayRecordComponent")
    public record Frame(boolean sent, WireVersion wire, byte[] bytes) {}

    /** Returns the entry for an acquire that has just started. */
    public static RequestEntry acquire(
            long id, Key key, int waitSeconds, int leaseSeconds, long owner, long startedNanos) {
        return new RequestEntry(
                id,
                Kind.ACQUIRE,
                key,
                waitSeconds,
                leaseSeconds,
                owner,
                0,
                startedNanos,
                0,
                "",
                RequestOrigin.of(id),
                RUNNING,
                RUNNING,
                List.of(),
                Optional.empty());
    }

    /** Returns the entry for a release or force release that has just started. */
    public static RequestEntry release(
            long id, Kind kind, Key key, long fencingToken, String reason, long startedNanos) {
        return new RequestEntry(
                id,
                kind,
                key,
                0,
                0,
                0,
                fencingToken,
                startedNanos,
                0,
                reason,
                RequestOrigin.of(id),
                RUNNING,
                RUNNING,
                List.of(),
                Optional.empty());
    }

    public RequestEntry withOrigin(UnaryOperator<RequestOrigin> change) {
        return new RequestEntry(
                id,
                kind,
                key,
                waitSeconds,
                leaseSeconds,
                owner,
                fencingToken,
                startedNanos,
                endedNanos,
                reason,
                change.apply(origin),
                status,
                observedStatus,
                attempts,
                lock);
    }

    /** Returns whether a server would report this acquire with that owner. Wire 0.4 carries only the lower half. */
    public boolean hasOwner(long reported, WireVersion wire) {
        return isAcquire() && (wire == WireVersion.V0_4 ? (int) reported == (int) owner : reported == owner);
    }

    /**
     * Returns whether a holder with this owner is surely this acquire. A typed owner may be another program's too. On wire
     * 0.4, the lower half says too little, so the whole owner must be known from an event.
     */
    boolean isKnownBy(long reported, WireVersion wire) {
        return !origin.isOwnerTyped()
                && hasOwner(reported, wire)
                && OwnerSeries.isInSeries(owner)
                && (wire != WireVersion.V0_4
                        || attempts.stream()
                                .anyMatch(attempt -> attempt.sender().owner() == reported));
    }

    /** Returns whether this event surely belongs to an acquire with this one's owner. */
    boolean isKnownBy(ReportedEvent event) {
        return isKnownBy(event.owner(), event.wire())
                || (isAcquire()
                        && !origin.isOwnerTyped()
                        && OwnerSeries.isInSeries(owner)
                        && OwnerInRequestId.isIdOf(event.requestId(), owner));
    }

    /** Returns whether this is an acquire from a console, and not from a command or an actor. */
    public boolean isFromConsole() {
        return isAcquire()
                && !origin.isCommand()
                && !origin.isByActor()
                && (origin.isOwnerTyped() || HandOwners.isByHand(owner));
    }

    /** Returns whether the request is still waiting for its outcome. */
    public boolean isRunning() {
        return status instanceof RequestStatus.Batch batch
                ? batch.releases().getLast().isRunning()
                : status instanceof RequestStatus.Running;
    }

    /** Returns the requests to the server that this entry represents: the releases of a batch, or else the entry itself. */
    public List<RequestEntry> singleRequests() {
        return status instanceof RequestStatus.Batch batch ? batch.releases() : List.of(this);
    }

    /** Returns the release of this token that the entry is or contains. It takes constant time, even for a batch. */
    Optional<RequestEntry> releaseOf(long token) {
        if (status instanceof RequestStatus.Batch batch) {
            return Optional.ofNullable(batch.indexByToken().get(token)).map(batch.releases()::get);
        }
        return Optional.of(this).filter(_ -> !isAcquire() && fencingToken == token);
    }

    /** Returns whether this entry has force-released the token or is about to. */
    public boolean forces(long token) {
        return releaseOf(token)
                .filter(one -> one.kind == Kind.FORCE_RELEASE
                        && (one.isRunning() || one.status instanceof RequestStatus.Released))
                .isPresent();
    }

    public boolean isAcquire() {
        return kind == Kind.ACQUIRE;
    }

    public boolean isForced() {
        return kind == Kind.FORCE_RELEASE || kind == Kind.FORCE_RELEASE_BATCH;
    }

    /** Returns whether this is an acquire that may be in a queue, and can therefore be cancelled. */
    public boolean isWaiting() {
        return isAcquire() && isRunning() && waitSeconds > 0;
    }

    /** Returns whether this is an acquire whose lock the server has not reported as ended. */
    public boolean isHeld() {
        return status instanceof RequestStatus.Granted granted && granted.held();
    }

    /** Returns whether the lock is held, and its lease lasts beyond this instant. */
    public boolean isHeldAt(long nowNanos) {
        return isHeld() && lossAt(nowNanos).isEmpty();
    }

    /** Returns whether this acquire was granted that token, according to its reply or to what was observed. */
    public boolean isGrantOf(long token) {
        return isAcquire() && token != 0 && (fencingToken == token || observedToken() == token);
    }

    /** Returns whether the request still runs, or its lock is still held. */
    public boolean isOpen() {
        return isRunning() || isHeld();
    }

    /** Returns the lock, if the operator has been told of its grant. */
    public Optional<OwnLock> grantedLock() {
        return lock.filter(_ -> status instanceof RequestStatus.Granted);
    }

    /** Returns how the operator has lost this acquire's lock against their will, if they have by this instant. */
    public Optional<LockEnd> lossAt(long nowNanos) {
        return grantedLock().flatMap(own -> isHeld() ? own.lossAt(nowNanos) : own.loss());
    }

    /** Returns the token to list for this request, which may be that of a grant that never arrived, or 0. */
    public long listedToken() {
        return status instanceof RequestStatus.Unreceived grant ? grant.fencingToken() : fencingToken;
    }

    /** Returns how a grant has ended that the operator never had, even if a later attempt has decided the outcome. */
    public Optional<LockEnd> endOfUnreceivedGrant() {
        if (status instanceof RequestStatus.Unreceived) {
            return lock.map(own -> own.end().orElseGet(() -> LockEnd.of(LockEnd.Cause.EXPIRED, own.leaseEndNanos())));
        }
        boolean isMissed = !isRunning()
                && grantedLock().isEmpty()
                && observedToken() != 0
                && attempts.stream().anyMatch(Attempt::mayHaveLostReply);
        return lock.filter(_ -> isMissed).flatMap(OwnLock::end);
    }

    /** Returns who has taken this acquire's lock by force and why, if it is lost and the journal tells. */
    public Optional<ExplainedRelease> explanationIn(ExplainedReleases releases, long nowNanos) {
        return lossAt(nowNanos)
                .flatMap(end -> end.cause() == LockEnd.Cause.RELEASED
                        ? releases.byOther(List.of(key), fencingToken, end.releaser())
                        : releases.confirmed(List.of(key), fencingToken));
    }

    /** Returns whether the lock is lost, and the operator has not dismissed that yet. */
    public boolean hasUnreadLossAt(long nowNanos) {
        return !origin.isByActor()
                && lossAt(nowNanos).isPresent()
                && lock.filter(OwnLock::isDismissed).isEmpty();
    }

    /** Returns when the wait of an acquire is due to end. */
    public long waitEndNanos() {
        return startedNanos + TimeUnit.SECONDS.toNanos(waitSeconds);
    }

    public Optional<Attempt> lastAttempt() {
        return attempts.isEmpty() ? Optional.empty() : Optional.of(attempts.getLast());
    }

    /** Returns the exact bytes of the listed attempts and their replies, in order. */
    public List<Frame> frames() {
        return attempts.stream()
                .flatMap(attempt ->
                        Stream.concat(Stream.of(attempt.request()), attempt.reply().map(NodeReply::frame).stream()))
                .toList();
    }

    /**
     * Returns this entry with its outcome. An entry that has already ended is returned unchanged. A batch accepts
     * outcomes until all its releases have ended.
     */
    public RequestEntry ended(RequestStatus end, long nowNanos) {
        if (!isRunning()) {
            return this;
        }
        Optional<NodeReply> reply = lastAttempt().flatMap(Attempt::reply);
        if (end instanceof RequestStatus.Cancelled) {
            return cancelled(reply, nowNanos);
        }
        // The library's message would advise other addresses, but the operator wants to know what this node said.
        RequestStatus outcome =
                end instanceof RequestStatus.Refused && origin.node().isPresent() && reply.isPresent()
                        ? new RequestStatus.Refused(
                                reply.get().sentence(attempts.getLast().node()))
                        : end;
        if (isOtherGrantThanObserved(outcome)) {
            // What was observed is the lock of an earlier attempt, which has ended.
            return withoutLock().ended(end, nowNanos);
        }
        return with(outcome.combinedWith(observedStatus), observedStatus, nowNanos);
    }

    /**
     * Ends an acquire that the operator has withdrawn. The closing client has tried to release a grant that arrived
     * meanwhile, so that counts as held only while the server reports its token. Nobody releases a grant whose reply
     * was lost with an earlier attempt, so that becomes the operator's lock.
     */
    private RequestEntry cancelled(Optional<NodeReply> reply, long nowNanos) {
        long crossingToken = reply.map(NodeReply::fencingToken).orElse(0L);
        if (crossingToken != 0) {
            return with(
                            new RequestStatus.Granted(crossingToken, false).combinedWith(observedStatus),
                            observedStatus,
                            nowNanos)
                    .withLock(own -> own.withParting(OwnLock.Parting.RELEASE));
        }
        return with(
                isLostGrant(observedStatus) ? observedStatus : new RequestStatus.Cancelled(), observedStatus, nowNanos);
    }

    private boolean isLostGrant(RequestStatus observed) {
        return observed instanceof RequestStatus.Granted granted
                && granted.held()
                && attempts.stream().anyMatch(Attempt::mayHaveLostReply);
    }

    /** Returns the token of the grant that was observed for this acquire, or 0. */
    public long observedToken() {
        return observedStatus instanceof RequestStatus.Granted shown ? shown.fencingToken() : 0;
    }

    /** Returns the token of the reply, or else the one that was observed, or 0. */
    long knownToken() {
        return fencingToken != 0 ? fencingToken : observedToken();
    }

    private boolean isOtherGrantThanObserved(RequestStatus other) {
        return other instanceof RequestStatus.Granted granted
                && observedToken() != 0
                && observedToken() != granted.fencingToken();
    }

    /**
     * Decides whether a grant that was only observed becomes the operator's lock. It does once it is held with some of
     * its lease left, which a new leader may bring about later.
     *
     * @param shown this entry as the operator has last seen it
     */
    RequestEntry withReceiptDecided(RequestEntry shown, long nowNanos) {
        boolean isGrant = status instanceof RequestStatus.Granted || status instanceof RequestStatus.Unreceived;
        if (!isGrant
                || shown.grantedLock().isPresent()
                || !(observedStatus instanceof RequestStatus.Granted seen)
                || hasReplyWith(knownToken())) {
            return this;
        }
        boolean isUsable =
                seen.held() && lock.flatMap(own -> own.lossAt(nowNanos)).isEmpty();
        RequestStatus next = isUsable ? seen : new RequestStatus.Unreceived(seen.fencingToken());
        return next.equals(status) ? this : withStatus(next);
    }

    private boolean hasReplyWith(long token) {
        return lastAttempt()
                .flatMap(Attempt::reply)
                .filter(reply -> reply.fencingToken() == token)
                .isPresent();
    }

    /** Forgets the grant that was observed for an acquire that still runs. */
    RequestEntry withoutLock() {
        return with(status, RUNNING, endedNanos).with(attempts, Optional.empty());
    }

    /** Forgets the grant of a reply, because it is not known which server has sent that. */
    RequestEntry withUnknownGrant(Problem why) {
        return new RequestEntry(
                id,
                kind,
                key,
                waitSeconds,
                leaseSeconds,
                owner,
                0,
                startedNanos,
                endedNanos,
                reason,
                origin,
                new RequestStatus.Unknown(why),
                RUNNING,
                attempts,
                Optional.empty());
    }

    /** Returns whether an earlier attempt holds the key although its reply was lost, and a later one waits for it. */
    public boolean waitsBehindItself() {
        return isRunning()
                && observedStatus instanceof RequestStatus.Granted granted
                && granted.held()
                && lastAttempt()
                        .filter(last -> last.queued().isPresent()
                                && attempts.size() > 1
                                && lock.filter(own -> !own.address().isEmpty()
                                                && !own.address()
                                                        .equals(last.sender().address()))
                                        .isPresent())
                        .isPresent();
    }

    /** Returns this entry updated with the status that the observed keys and events imply. */
    RequestEntry withObservedStatus(RequestStatus next) {
        if (next.equals(observedStatus)) {
            return this;
        }
        if (fencingToken == 0 && isOtherGrantThanObserved(next)) {
            return withoutLock().withObservedStatus(next);
        }
        return with(
                status instanceof RequestStatus.Cancelled && isLostGrant(next) ? next : status.combinedWith(next),
                next,
                endedNanos);
    }

    /** Returns this entry with another status, regardless of what was observed. */
    RequestEntry withStatus(RequestStatus next) {
        return with(next, observedStatus, endedNanos);
    }

    RequestEntry withAttempt(Attempt next) {
        return with(Attempt.append(attempts, next), lock);
    }

    RequestEntry withLastAttempt(UnaryOperator<Attempt> change) {
        if (attempts.isEmpty()) {
            return this;
        }
        List<Attempt> changed = new ArrayList<>(attempts);
        changed.add(change.apply(changed.removeLast()));
        return with(List.copyOf(changed), lock);
    }

    RequestEntry withLock(UnaryOperator<OwnLock> change) {
        Optional<OwnLock> next = lock.map(change);
        return next.equals(lock) ? this : with(attempts, next);
    }

    private RequestEntry with(List<Attempt> nextAttempts, Optional<OwnLock> nextLock) {
        return new RequestEntry(
                id,
                kind,
                key,
                waitSeconds,
                leaseSeconds,
                owner,
                fencingToken,
                startedNanos,
                endedNanos,
                reason,
                origin,
                status,
                observedStatus,
                nextAttempts,
                nextLock);
    }

    private RequestEntry with(RequestStatus nextStatus, RequestStatus nextShown, long nextEndedNanos) {
        // Without a token of its own, an acquire can still take up the grant of a later attempt.
        long keptToken = nextStatus instanceof RequestStatus.Unreceived ? 0 : fencingToken;
        long token = nextStatus instanceof RequestStatus.Granted granted ? granted.fencingToken() : keptToken;
        boolean isGranted = nextStatus instanceof RequestStatus.Granted || nextShown instanceof RequestStatus.Granted;
        Optional<OwnLock> nextLock =
                isGranted && lock.filter(OwnLock::isObserved).isEmpty() && !(status instanceof RequestStatus.Granted)
                        ? Optional.of(estimatedLock(nextEndedNanos))
                        : lock;
        return new RequestEntry(
                id,
                kind,
                key,
                waitSeconds,
                leaseSeconds,
                owner,
                token,
                startedNanos,
                nextEndedNanos,
                reason,
                origin,
                nextStatus,
                nextShown,
                attempts,
                nextLock);
    }

    /** Counts the lease from the reply, until the server reports its end. */
    private OwnLock estimatedLock(long replyNanos) {
        OwnLock counted = OwnLock.until(replyNanos + TimeUnit.SECONDS.toNanos(leaseSeconds));
        return lock.flatMap(OwnLock::end).map(counted::ended).orElse(counted);
    }
}
