package io.ticketing.app.diagnosis;

import java.util.List;

/**
 * What is wrong with a server at one instant, and what was wrong in the hour before. Immutable.
 *
 * @param standing the findings that go on, the most important first. While the scope is not live, those about keys are as last seen
 * @param ended the findings that ended in the last hour, the newest first; 500 at most
 * @param leftOut how many more findings stand than the 100 that are listed
 */
public record Diagnosis(List<Finding> standing, List<Finding> ended, int leftOut, Scope scope) {
    /** The diagnosis before anything was seen. */
    public static final Diagnosis NONE = new Diagnosis(List.of(), List.of(), 0, Scope.NONE);

    /** Returns the same findings as those that were last seen, with nothing known of the time since. */
    public Diagnosis interrupted() {
        return new Diagnosis(
                standing,
                ended,
                leftOut,
                new Scope(
                        Scope.Sight.INTERRUPTED,
                        scope.fromNanos(),
                        scope.heardNanos(),
                        scope.unobservedNanos(),
                        scope.events(),
                        false,
                        scope.startedNanos()));
    }

    /** Returns whether a critical finding or a warning stands. */
    public boolean needsAttention() {
        return standing.stream().anyMatch(finding -> finding.severity().isAtLeast(Severity.WARNING));
    }
}
