package io.ticketing.app.doctor;

import java.util.List;

/**
 * All steps of one server, or of a cluster as a whole. Immutable.
 *
 * @param subject the address as it was written, or "cluster"
 */
public record Diagnosis(String subject, List<CheckResult> steps) {
    /** The subject of what concerns all nodes. */
    public static final String CLUSTER = "cluster";

    /** Copies the list. */
    public Diagnosis {
        steps = List.copyOf(steps);
    }

    /** How many steps came to this. */
    public long count(CheckStatus verdict) {
        return steps.stream().filter(step -> step.verdict() == verdict).count();
    }

    /** Whether the address itself cannot be one. */
    public boolean isWrongAddress() {
        return steps.getFirst().name().equals(AddressReading.STEP)
                && steps.getFirst().verdict() == CheckStatus.FAILED;
    }
}
