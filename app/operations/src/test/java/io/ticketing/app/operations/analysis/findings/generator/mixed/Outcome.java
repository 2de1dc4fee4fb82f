package io.ticketing.app.operations.analysis.findings.generator.mixed;

import java.util.Map;
import java.util.Optional;

/**
 * How the diagnosis did in one mixed run.
 *
 * @param misses a description of the first occurrence of each miss
 */
record Outcome(
        long seed,
        String notes,
        Optional<Disturbance> disturbance,
        boolean hasLastingHarm,
        boolean hasRightCause,
        Map<Miss, String> misses) {
    String title() {
        return disturbance.map(Disturbance::name).orElse("healthy");
    }

    String describe() {
        StringBuilder text = new StringBuilder("seed " + seed + ", " + title() + " (" + notes + ")\n");
        misses.forEach((miss, what) -> text.append("  " + miss + " " + what + "\n"));
        return text.toString();
    }
}
