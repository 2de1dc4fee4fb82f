package io.ticketing.app.scenario;

import io.ticketing.problem.Problem;
import java.util.Optional;

/**
 * What a protected resource did with a write. Tokens are unsigned.
 *
 * @param token that the write carried
 * @param highest that the resource has seen, this one included
 */
public record WriteResult(Step.Write step, long token, long highest) {
    /** Whether a later holder has written before. */
    public boolean isStale() {
        return token != highest;
    }

    /** Whether it was written; without fencing even a stale write is. */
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
