package io.ticketing.app.replay;

import io.ticketing.app.diagnosis.DiagnosisScope;
import io.ticketing.app.insight.series.TimeWindow;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Combines the scopes of successive diagnoses, each of which covers at most an hour, into the scope of a whole
 * recording. This class is not thread-safe.
 */
final class WholeScope {
    private @Nullable DiagnosisScope first;
    private @Nullable DiagnosisScope last;
    private long unobservedNanos;

    /** Adds the scope after the next step. */
    void add(DiagnosisScope next) {
        if (last != null && first != null) {
            // The unobserved time falls when a gap leaves the one-hour window, and rises when a new gap ends. Count
            // only the rises.
            unobservedNanos += Math.max(0, next.unobservedNanos() - last.unobservedNanos());
        } else if (next.observationState() == DiagnosisScope.ObservationState.LIVE) {
            first = next;
            unobservedNanos = next.unobservedNanos();
        }
        last = next;
    }

    /**
     * Returns the scope from the first moment at which the server was observed. At least one scope must have been
     * added.
     */
    DiagnosisScope whole() {
        DiagnosisScope end = Objects.requireNonNull(last);
        if (first == null || end.toNanos() - first.fromNanos() < TimeWindow.HOUR.nanos()) {
            return end;
        }
        return new DiagnosisScope(
                end.observationState(),
                first.fromNanos(),
                end.toNanos(),
                unobservedNanos,
                end.events(),
                false,
                first.startedNanos());
    }
}
