package io.ticketing.app.scenario;

import io.ticketing.problem.Problem;
import java.util.Optional;

/**
 * The result of a write to a protected resource. Tokens are unsigned.
 *
 * @param token the token that the write carried
 * @param highest the highest token that the resource has seen, including this one
 */
public record WriteResult(Step.Write step, long token, long highest) {
    /** Returns whether a later holder has already written. */
    public boolean isStale() {
        return token != highest;
    }

    /** Returns whether the write was applied. Without fencing, even a stale write is applied. */
    public boolean isAccepted() {
        return !isStale() || !step.fencing();
    }

    Optional<Problem> mismatch() {
        return isAccepted() == step.accepted()
                ? Optional.empty()
                : Optional.of(ExpectationCheck.problem(word(step.accepted()), word(isAccepted())));
    }

    private static String word(boolean accepted) {
        return accepted ? "accepted" : "rejected";
    }
}
