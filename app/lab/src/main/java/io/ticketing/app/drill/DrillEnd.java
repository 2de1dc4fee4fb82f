package io.ticketing.app.drill;

import io.ticketing.problem.Problem;

/** How a drill that was ordered ended. */
public sealed interface DrillEnd {
    /** With a result, which is the newest in {@link Drills#results}. */
    record Done() implements DrillEnd {}

    /** Somebody stopped it. */
    record Stopped() implements DrillEnd {}

    /** It could not be run; the sentence says why. */
    record Failed(Problem problem) implements DrillEnd {}
}
