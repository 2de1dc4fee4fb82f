package io.ticketing.app.scenario;

import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.MatrixRow;
import org.jspecify.annotations.Nullable;

/**
 * What a step brought about.
 *
 * @param row null where nobody tells it: at a server that is asked as clients ask it
 * @param actor whose request or grant
 * @param asked the request that this answers or queues; null when it belongs to none
 * @param owner unsigned
 * @param fencingToken granted, released, offered or expired; unsigned, 0 for none
 */
public record StepEffect(
        @Nullable MatrixRow row,
        StepOutcome outcome,
        String actor,
        @Nullable SentRequest asked,
        KeySet keys,
        long owner,
        long fencingToken) {
    /** As an expectation would be written that it fits. */
    @Override
    public String toString() {
        return (row == null ? "" : row + " ") + outcome.word() + " " + actor;
    }
}
