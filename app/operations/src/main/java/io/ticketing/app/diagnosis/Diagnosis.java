package io.ticketing.app.diagnosis;

import java.util.List;

/**
 * The problems of a server at one instant and in the preceding hour. Instances are immutable.
 *
 * @param active the active findings, most important first. While the scope is not live, findings about keys are as
 *     they were last seen
 * @param ended the findings that ended in the last hour, newest first; at most 500
 * @param leftOut the number of active findings beyond the 100 that are listed
 */
public record Diagnosis(List<Finding> active, List<Finding> ended, int leftOut, DiagnosisScope scope) {
    /** The diagnosis before anything has been observed. */
    public static final Diagnosis NONE = new Diagnosis(List.of(), List.of(), 0, DiagnosisScope.NONE);

    /** Returns a copy with the same findings whose scope says that observation has been interrupted. */
    public Diagnosis interrupted() {
        return new Diagnosis(
                active,
                ended,
                leftOut,
                new DiagnosisScope(
                        DiagnosisScope.ObservationState.INTERRUPTED,
                        scope.fromNanos(),
                        scope.toNanos(),
                        scope.unobservedNanos(),
                        scope.events(),
                        false,
                        scope.startedNanos()));
    }

    /** Returns whether any active finding is a warning or critical. */
    public boolean needsAttention() {
        return active.stream().anyMatch(finding -> finding.severity().isAtLeast(Severity.WARNING));
    }
}
