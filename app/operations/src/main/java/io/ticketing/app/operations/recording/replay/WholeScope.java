package io.ticketing.app.operations.recording.replay;

import io.ticketing.app.operations.analysis.findings.DiagnosisScope;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Works out which period of a whole recording was observed. It combines the observed periods (scopes) of successive
 * diagnoses, each of which covers at most an hour. This class is not thread-safe.
 */
final class WholeScope {
    private @Nullable DiagnosisScope first;
    private @Nullable DiagnosisScope last;
    private long unobservedNanos;
    private DiagnosisScope.Failures failures = DiagnosisScope.Failures.NONE;

    /** Adds the observed period of the next diagnosis. */
    void add(DiagnosisScope next) {
        if (last != null && first != null) {
            // The unobserved time falls when a period with missed events leaves the one-hour window, and rises when a
            // new such period ends. Count only the rises.
            unobservedNanos += Math.max(0, next.unobservedNanos() - last.unobservedNanos());
        } else if (next.isLive()) {
            first = next;
            unobservedNanos = next.unobservedNanos();
        }
        last = next;
        if (!next.failures().equals(DiagnosisScope.Failures.NONE)) {
            failures = joined(failures, next.failures());
        }
    }

    /** A check that failed at any time may have missed a problem. */
    private static DiagnosisScope.Failures joined(DiagnosisScope.Failures earlier, DiagnosisScope.Failures later) {
        return new DiagnosisScope.Failures(
                Stream.concat(earlier.checks().stream(), later.checks().stream())
                        .collect(Collectors.toUnmodifiableSet()),
                later.restartedNanos().isPresent() ? later.restartedNanos() : earlier.restartedNanos());
    }

    /**
     * Returns the whole observed period, from the first moment at which the server was observed. {@link #add} must have
     * been called at least once.
     */
    DiagnosisScope whole() {
        DiagnosisScope end = Objects.requireNonNull(last);
        if (first == null
                || (end.toNanos() - first.fromNanos() < TimeWindow.HOUR.nanos() && failures.equals(end.failures()))) {
            return end;
        }
        return new DiagnosisScope(
                end.observationState(),
                first.fromNanos(),
                end.toNanos(),
                unobservedNanos,
                end.events(),
                end.loading(),
                first.startedNanos(),
                end.served(),
                end.blindSpots(),
                failures);
    }
}
