package io.ticketing.app.drills.run;

import io.ticketing.problem.Problem;

/** How a drill that was started through {@link Drills} ended. */
public sealed interface DrillOutcome {
    /** The drill finished. Its result is the newest in {@link Drills#results}. */
    record Done() implements DrillOutcome {}

    /** The operator stopped the drill. */
    record Stopped() implements DrillOutcome {}

    /** The drill could not be run. */
    record Failed(Problem problem) implements DrillOutcome {}
}
