package io.ticketing.client;

import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.KeySet;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A release without an outcome yet. */
final class PendingRelease extends Pending {
    final ReleaseRequest request;
    final CompletableFuture<ReleaseOutcome> future = new CompletableFuture<>();

    PendingRelease(ReleaseRequest request, WireTap tap, long deadlineNanos) {
        super(tap, deadlineNanos);
        this.request = request;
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
    boolean isWorthAnotherTry(long nowNanos) {
        return deadlineNanos - nowNanos > 0;
    }

    @Override
    long replyWaitNanos(long nowNanos) {
        return 0;
    }

    void released() {
        complete(new ReleaseOutcome.Released());
    }

    /** After a lost reply "not current" may well mean that the first try released it. */
    void notCurrent() {
        if (hasLostReply()) {
            loseTrack(Problem.of("lost.release", key()));
        } else {
            complete(new ReleaseOutcome.NotCurrent());
        }
    }

    void complete(ReleaseOutcome outcome) {
        future.complete(outcome);
    }

    @Override
    void move(HostPort leader) {
        complete(new ReleaseOutcome.Moved(leader));
    }

    @Override
    void refuse(Refusal refusal) {
        complete(new ReleaseOutcome.Refused(refusal));
    }

    @Override
    void loseTrack(Problem what) {
        complete(new ReleaseOutcome.Unknown(what));
    }

    @Override
    CompletableFuture<ReleaseOutcome> future() {
        return future;
    }
}
