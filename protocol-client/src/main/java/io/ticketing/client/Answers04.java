package io.ticketing.client;

import io.ticketing.problem.Problem;
import io.ticketing.wire.v04.WireLimits;
import io.ticketing.wire.v04.reply.Answer;
import io.ticketing.wire.v04.reply.ErrorCode;
import io.ticketing.wire.v04.reply.ErrorReply;
import io.ticketing.wire.v04.reply.Moved;
import io.ticketing.wire.v04.reply.ReplyType;
import java.util.Optional;

/**
 * Checks that a server's reply on wire protocol 0.4 fits its request, and converts the reply to the outcome that the
 * caller gets. See {@code docs/wire.md}.
 */
final class Answers04 {
    private Answers04() {}

    /** Returns whether the answer is valid for this kind of request. */
    static boolean isValidFor(PendingRequest pending, Answer answer) {
        boolean isAcquire = pending instanceof PendingAcquire;
        boolean isSingle = pending.keys().isSingle();
        return switch (answer.type()) {
            case GRANTED -> isAcquire && isSingle;
            case SET_GRANTED -> isAcquire && !isSingle;
            case RELEASED -> !isAcquire && isSingle;
            case SET_RELEASED -> !isAcquire && !isSingle;
            case NOT_CURRENT -> !isAcquire;
            case TIMED_OUT, BUSY -> isAcquire;
            case INDETERMINATE, MOVED -> true;
            case ERROR -> isValidFor(isAcquire, isSingle, ((ErrorReply) answer).code());
            case LEADER_CHANGED -> false;
        };
    }

    private static boolean isValidFor(boolean isAcquire, boolean isSingle, ErrorCode code) {
        return switch (code) {
            case BAD_KEY, NOT_ACTIVE, NO_LEADER -> true;
            case BAD_LEASE -> isAcquire;
            case BAD_KEY_SET -> !isSingle;
            case GROUP_MISMATCH, BAD_TOKEN -> !isAcquire;
        };
    }

    /**
     * Returns a refusal if the node is inactive or knows no leader, in which case a retry may succeed. Returns empty
     * for any other answer.
     */
    static Optional<Refusal> retryableRefusal(Answer answer) {
        return switch (answer.type()) {
            case MOVED ->
                ((Moved) answer).leaderSlot() == WireLimits.NO_SLOT ? Optional.of(noLeader()) : Optional.empty();
            case ERROR -> retryableRefusal(((ErrorReply) answer).code());
            case GRANTED,
                    SET_GRANTED,
                    RELEASED,
                    SET_RELEASED,
                    NOT_CURRENT,
                    TIMED_OUT,
                    BUSY,
                    INDETERMINATE,
                    LEADER_CHANGED -> Optional.empty();
        };
    }

    private static Optional<Refusal> retryableRefusal(ErrorCode code) {
        return switch (code) {
            case NO_LEADER -> Optional.of(noLeader());
            case NOT_ACTIVE -> Optional.of(new Refusal(Refusal.Reason.NOT_ACTIVE, Problem.of("node.off")));
            case BAD_KEY, BAD_LEASE, BAD_KEY_SET, GROUP_MISMATCH, BAD_TOKEN -> Optional.empty();
        };
    }

    private static Refusal noLeader() {
        return new Refusal(Refusal.Reason.NO_LEADER, Problem.of("leaderless"));
    }

    /**
     * Returns the action that completes the request with this answer. The answer must be valid for the request
     * ({@link #isValidFor}), and must not be a redirect or a refusal that is retried ({@link #retryableRefusal}).
     */
    static Runnable completion(PendingRequest pending, Answer answer, Session session) {
        return switch (answer.type()) {
            case GRANTED, SET_GRANTED -> () -> session.deliver((PendingAcquire) pending, ReplyType.valueIn(answer));
            case TIMED_OUT -> ((PendingAcquire) pending)::completeTimedOut;
            case BUSY -> ((PendingAcquire) pending)::completeBusy;
            case RELEASED, SET_RELEASED -> ((PendingRelease) pending)::released;
            case NOT_CURRENT -> ((PendingRelease) pending)::notCurrent;
            case INDETERMINATE -> () -> pending.completeUnknown(Problem.of("lost.leadership"));
            case ERROR -> completion(pending, ((ErrorReply) answer).code());
            case MOVED, LEADER_CHANGED -> throw new IllegalArgumentException(answer + " does not complete a request.");
        };
    }

    private static Runnable completion(PendingRequest pending, ErrorCode code) {
        return switch (code) {
            case GROUP_MISMATCH -> () -> ((PendingRelease) pending).complete(new ReleaseOutcome.OtherKeySet());
            case BAD_KEY, BAD_LEASE, BAD_KEY_SET, BAD_TOKEN, NOT_ACTIVE, NO_LEADER ->
                () -> pending.decline(
                        new Refusal(Refusal.Reason.BAD_REQUEST, Problem.of("server.declined", code.code(), code)));
        };
    }
}
