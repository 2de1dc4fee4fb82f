package io.ticketing.client;

import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.KeySet;
import io.ticketing.wire.OwnerInRequestId;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** An acquire that has no outcome yet. */
final class PendingAcquire extends PendingRequest {
    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    final AcquireRequest request;
    final CompletableFuture<AcquireOutcome> future = new CompletableFuture<>();
    private final boolean showsOwner;
    private final long waitEndNanos;
    private final long deadlineNanos;

    PendingAcquire(AcquireRequest request, WireTap tap, long waitEndNanos, long deadlineNanos) {
        super(tap);
        this.request = request;
        this.showsOwner = tap instanceof OwnerInRequestId;
        this.waitEndNanos = waitEndNanos;
        this.deadlineNanos = deadlineNanos;
    }

    @Override
    long deadlineNanos() {
        return deadlineNanos;
    }

    @Override
    KeySet keys() {
        return request.keys();
    }

    @Override
    Optional<Refusal> sendOn(Session session, long nowNanos) {
        return session.send(this, nowNanos);
    }

    /** Returns the request id for this acquire on a connection of wire 0.4 that has used this id last. */
    long idAfter(long lastId) {
        return showsOwner ? OwnerInRequestId.idAfter(lastId, request.owner()) : lastId + 1;
    }

    /** Returns the remaining wait, rounded up to whole seconds. */
    int remainingWaitSeconds(long nowNanos) {
        long left = Math.max(0, waitEndNanos - nowNanos);
        return (int) Math.min(request.waitSeconds(), (left + NANOS_PER_SECOND - 1) / NANOS_PER_SECOND);
    }

    @Override
    boolean canRetry(long nowNanos) {
        return waitEndNanos - nowNanos > 0;
    }

    @Override
    long replyWaitNanos(long nowNanos) {
        return remainingWaitSeconds(nowNanos) * NANOS_PER_SECOND;
    }

    void grant(long fencingToken) {
        complete(new AcquireOutcome.Granted(fencingToken));
    }

    /**
     * Completes the acquire as timed out. After a lost reply the outcome is unknown, because the earlier attempt may
     * hold the key.
     */
    void completeTimedOut() {
        if (hasLostReply()) {
            completeUnknown(Problem.of("lost.acquire", key()));
        } else {
            complete(new AcquireOutcome.TimedOut());
        }
    }

    /**
     * Completes the acquire as busy. After a lost reply the outcome is unknown, because the earlier attempt may hold
     * the key.
     */
    void completeBusy() {
        if (hasLostReply()) {
            completeUnknown(Problem.of("lost.busy", key()));
        } else {
            complete(new AcquireOutcome.Busy());
        }
    }

    private void complete(AcquireOutcome outcome) {
        future.complete(outcome);
    }

    @Override
    void completeMoved(HostPort leader) {
        complete(new AcquireOutcome.Moved(leader));
    }

    @Override
    void refuse(Refusal refusal) {
        complete(new AcquireOutcome.Refused(refusal));
    }

    @Override
    void completeUnknown(Problem what) {
        complete(new AcquireOutcome.Unknown(what));
    }

    @Override
    CompletableFuture<AcquireOutcome> future() {
        return future;
    }
}
