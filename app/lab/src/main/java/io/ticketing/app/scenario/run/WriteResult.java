package io.ticketing.app.scenario.run;

import io.ticketing.app.scenario.Step;

/**
 * The result of a write to a protected resource. Tokens are unsigned.
 *
 * @param token the token that the write carried
 * @param highest the highest token that the resource has seen, including this one
 */
public record WriteResult(Step.Write step, long token, long highest, boolean isAccepted) {
    /** Returns whether the resource has already seen a later holder. */
    public boolean isStale() {
        return token != highest;
    }
}
