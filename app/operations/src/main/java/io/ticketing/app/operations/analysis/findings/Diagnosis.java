package io.ticketing.app.operations.analysis.findings;

import java.util.List;

/**
 * The findings detected on a server at one instant and in the preceding hour. Instances are immutable.
 *
 * @param active the active findings, most important first. While no keys and events arrive, findings about keys are as
 *     they were last seen
 * @param ended the findings that ended in the last hour, newest first; at most 500
 * @param leftOut the number of active findings beyond the 100 that are listed
 * @param scope the period that was observed, and whether observation is still going on
 */
public record Diagnosis(List<Finding> active, List<Finding> ended, int leftOut, DiagnosisScope scope) {
    /** The highest number of ended findings that are listed. */
    public static final int MAX_ENDED = 500;

    /** The diagnosis before anything has been observed. */
    public static final Diagnosis NONE = new Diagnosis(List.of(), List.of(), 0, DiagnosisScope.NONE);

    /** Returns a copy of this diagnosis that is marked as no longer receiving data from the server. */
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
                        scope.startedNanos(),
                        scope.served()));
    }

    /** Returns whether any current problem has the severity warning or critical. */
    public boolean needsAttention() {
        return active.stream().anyMatch(finding -> finding.severity().isAtLeast(Severity.WARNING));
    }
}
