package io.ticketing.app.learn.simulation;

import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.MatrixRow;
import org.jspecify.annotations.Nullable;

/**
 * One thing that a scenario step caused, such as a grant, a timeout or an expiry.
 *
 * @param row the rule of the specification that applied, such as A1; null on a real server, which does not report it to
 *     clients
 * @param actor the scenario's client whose request or grant is affected
 * @param asked the request that is answered or queued; null if no request is involved
 * @param owner the unsigned owner id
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
    /** Formats this outcome as an expectation is written in a scenario file, such as {@code A1 granted ada}. */
    @Override
    public String toString() {
        return (row == null ? "" : row + " ") + outcome.word() + " " + actor;
    }
}
