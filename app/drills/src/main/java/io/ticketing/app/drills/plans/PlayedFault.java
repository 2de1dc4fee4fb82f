package io.ticketing.app.drills.plans;

import io.ticketing.problem.Problem;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * What became of one fault of a plan. Instants are values of {@link System#nanoTime}.
 *
 * @param slot the node that got the fault
 * @param client the id of the client that the fault hit
 * @param startNanos when the fault began; empty if it was never injected
 * @param endNanos when the fault was over or undone; empty if it was never injected
 * @param notExercised why the fault hit nothing; empty if it hit. A node's fault that was injected while the
 *     application did not use the cluster has both a start and this reason.
 */
public record PlayedFault(
        PlannedFault planned,
        OptionalInt slot,
        OptionalInt client,
        OptionalLong startNanos,
        OptionalLong endNanos,
        Optional<Problem> notExercised) {
    static PlayedFault skipped(PlannedFault planned, Problem reason) {
        return new PlayedFault(
                planned,
                OptionalInt.empty(),
                OptionalInt.empty(),
                OptionalLong.empty(),
                OptionalLong.empty(),
                Optional.of(reason));
    }

    public boolean exercised() {
        return notExercised.isEmpty();
    }
}
