package io.ticketing.client;

import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** A request without an outcome yet. Touched on the client's loop only. The first ending counts, later ones do nothing. */
abstract sealed class Pending permits PendingAcquire, PendingRelease {
    final WireTap tap;

    private boolean replyLost;
    private @Nullable Future<?> timer;

    Pending(WireTap tap) {
        this.tap = GuardedTap.of(tap);
    }

    /** In place of the one before: a request may be tried thousands of times. The last goes with the request. */
    void setTimer(Future<?> next) {
        Future<?> before = timer;
        timer = next;
        if (before == null) {
            var unused = future().whenComplete(
                            (outcome, failure) -> Objects.requireNonNull(timer).cancel(false));
        } else {
            before.cancel(false);
        }
    }

    /** A try ended without its reply and may have been carried out: from now on only a success is certain. */
    void loseReply(long nowNanos) {
        replyLost = true;
    }

    /** Nothing came of this try; that is the outcome, unless an earlier try may have been carried out. */
    void decline(Refusal refusal) {
        if (replyLost) {
            loseTrack(Problem.of("lost.reply", refusal.problem()));
        } else {
            refuse(refusal);
        }
    }

    boolean hasLostReply() {
        return replyLost;
    }

    /** The leader is not among the client's addresses. */
    void decline(HostPort leader) {
        if (replyLost) {
            loseTrack(Problem.of("lost.reply", Problem.of("leader.is", leader)));
        } else {
            move(leader);
        }
    }

    /** Until when a connection is worth waiting for. */
    abstract long deadlineNanos();

    abstract KeySet keys();

    /** The first key; the only one on wire 0.3. */
    Key key() {
        return keys().first();
    }

    /** Sends it, or tells why the session's wire cannot carry it. */
    abstract Optional<Refusal> sendOn(Session session, long nowNanos);

    /** Whether a lost try is followed by another. */
    abstract boolean isWorthAnotherTry(long nowNanos);

    /** How long the server may take to reply, from now. */
    abstract long replyWaitNanos(long nowNanos);

    abstract void refuse(Refusal refusal);

    abstract void move(HostPort leader);

    /** Ends it as unknown. */
    abstract void loseTrack(Problem what);

    abstract CompletableFuture<?> future();
}
