package io.ticketing.app.operations.support.doctor;

import java.util.List;

/**
 * The results of all checks for one server, for a cluster as a whole, or for this machine. Instances are immutable.
 *
 * @param subject the address as the user wrote it, "cluster" or "this machine"
 */
public record DoctorResult(String subject, List<CheckResult> steps) {
    /** The name that is shown in place of an address for the checks that concern all nodes. */
    public static final String CLUSTER = "cluster";

    public DoctorResult {
        steps = List.copyOf(steps);
    }

    /** Returns how many checks had this outcome. */
    public long count(CheckStatus verdict) {
        return steps.stream().filter(step -> step.verdict() == verdict).count();
    }

    /** Returns whether the address could not be parsed. */
    public boolean hasInvalidAddress() {
        return steps.getFirst().name().equals(AddressCheck.STEP)
                && steps.getFirst().verdict() == CheckStatus.FAILED;
    }
}
