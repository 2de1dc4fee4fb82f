package io.ticketing.app.drills.plans;

import io.ticketing.app.drills.faults.PlacedFault;
import io.ticketing.problem.Problem;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * What became of one fault of a plan. Instants are values of {@link System#nanoTime}.
 *
 * @param placed the fault of a node or a link, as it was injected
 * @param client the id of the client that the fault hit
 * @param startNanos when the fault began; empty if it was never injected
 * @param endNanos when the fault was over or undone; empty if it was never injected
 * @param notExercised why the fault hit nothing; empty if it hit. A node's fault that was injected while the
 *     application did not use the cluster has both a start and this reason.
 */
public record PlayedFault(
        PlannedFault planned,
        Optional<PlacedFault> placed,
        OptionalInt client,
        OptionalLong startNanos,
        OptionalLong endNanos,
        Optional<Problem> notExercised) {
    static PlayedFault skipped(PlannedFault planned, Problem reason) {
        return new PlayedFault(
                planned,
                Optional.empty(),
                OptionalInt.empty(),
                OptionalLong.empty(),
                OptionalLong.empty(),
                Optional.of(reason));
    }

    /** Returns the node that got the fault, or the first end of a cut link. */
    public OptionalInt slot() {
        return placed.stream().mapToInt(PlacedFault::slot).findFirst();
    }

    public boolean exercised() {
        return notExercised.isEmpty();
    }
}
