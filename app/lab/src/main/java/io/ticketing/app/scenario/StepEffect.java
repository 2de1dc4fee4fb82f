package io.ticketing.app.scenario;

import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.MatrixRow;
import org.jspecify.annotations.Nullable;

/**
 * One effect of a step.
 *
 * @param row the row of the matrix; null on a real server, which does not report rows to clients
 * @param actor the actor whose request or grant is affected
 * @param asked the request that is answered or queued; null if the effect belongs to no request
 * @param owner the unsigned owner
 * @param fencingToken the unsigned token that was granted, released, offered or expired; 0 for none
 */
public record StepEffect(
        @Nullable MatrixRow row,
        StepOutcome outcome,
        String actor,
        @Nullable SentRequest asked,
        KeySet keys,
        long owner,
        long fencingToken) {
    /** Formats the effect like a matching expectation. */
    @Override
    public String toString() {
        return (row == null ? "" : row + " ") + outcome.word() + " " + actor;
    }
}
