package io.ticketing.app.operations.analysis.findings.generator.mixed;

import java.util.List;
import java.util.Map;

/**
 * How the diagnosis did in one mixed run.
 *
 * @param misses a description of the first occurrence of each miss, for each disturbance that had it
 */
record Outcome(long seed, String notes, Plan plan, List<Result> results, Map<Miss, String> misses) {
    /** How the diagnosis did on one of the run's disturbances. */
    record Result(Disturbance disturbance, boolean hasLastingHarm, boolean wasGreen, boolean hasRightCause) {}

    String describe() {
        StringBuilder text =
                new StringBuilder("seed " + seed + ", " + String.join(" ", plan.labels()) + " (" + notes + ")\n");
        misses.forEach((miss, what) -> text.append("  " + miss + " " + what + "\n"));
        return text.toString();
    }
}
