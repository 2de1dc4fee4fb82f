package io.ticketing.client;

import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.KeySet;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A release that has no outcome yet. */
final class PendingRelease extends PendingRequest {
    final ReleaseRequest request;
    final CompletableFuture<ReleaseOutcome> future = new CompletableFuture<>();
    private final Duration patience;
    private long deadlineNanos;

    PendingRelease(ReleaseRequest request, WireTap tap, long nowNanos, Duration patience) {
        super(tap);
        this.request = request;
        this.patience = patience;
        this.deadlineNanos = nowNanos + patience.toNanos();
    }

    @Override
    long deadlineNanos() {
        return deadlineNanos;
    }

    /**
     * Restarts the release's deadline when its reply is lost for the first time, because detecting a dead connection
     * can use up all of the time for retries.
     */
    @Override
    void markReplyLost(long nowNanos) {
        if (!hasLostReply()) {
            deadlineNanos = nowNanos + patience.toNanos();
        }
        super.markReplyLost(nowNanos);
    }

    @Override
    KeySet keys() {
        return request.keys();
    }

    @Override
    Optional<Refusal> sendOn(Session session, long nowNanos) {
        return session.send(this);
    }

    @Override
    boolean canRetry(long nowNanos) {
        return deadlineNanos - nowNanos > 0;
    }

    @Override
    long replyWaitNanos(long nowNanos) {
        return 0;
    }

    void released() {
        complete(new ReleaseOutcome.Released());
    }

    /**
     * Completes the release as not current. After a lost reply the outcome is unknown, because the earlier attempt may
     * have released the key.
     */
    void notCurrent() {
        if (hasLostReply()) {
            completeUnknown(Problem.of("lost.release", key()));
        } else {
            complete(new ReleaseOutcome.NotCurrent());
        }
    }

    void complete(ReleaseOutcome outcome) {
        future.complete(outcome);
    }

    @Override
    void completeMoved(HostPort leader) {
        complete(new ReleaseOutcome.Moved(leader));
    }

    @Override
    void refuse(Refusal refusal) {
        complete(new ReleaseOutcome.Refused(refusal));
    }

    @Override
    void completeUnknown(Problem what) {
        complete(new ReleaseOutcome.Unknown(what));
    }

    @Override
    CompletableFuture<ReleaseOutcome> future() {
        return future;
    }
}
