package io.ticketing.app.cli.inspect.monitor;

import io.ticketing.app.operations.analysis.findings.DiagnosisScope;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Says what internal errors have cost the monitor. The sentences have no times, because they become labels of metrics. */
final class DiagnosisFaults {
    /**
     * A diagnosis that has begun afresh needs over a minute to find an incident again, and must not end its alert before.
     * The shipped rule pages after two minutes of blindness, so one error wakes nobody, and a lasting one does.
     */
    static final long RELEARNING_NANOS = TimeUnit.SECONDS.toNanos(90);

    private DiagnosisFaults() {}

    /** Returns why the lack of a finding or an incident proves nothing now. */
    static Optional<String> blindness(DiagnosisScope scope, long nowNanos) {
        boolean isRelearning = scope.failures().restartedNanos().stream()
                .anyMatch(restartedNanos -> nowNanos - restartedNanos < RELEARNING_NANOS);
        return isRelearning || scope.hasStopped()
                ? Optional.of("An internal error has interrupted the diagnosis. The monitor's log has the details.")
                : Optional.empty();
    }

    /** Returns what a diagnosis lacks although it may be running. */
    static Optional<String> loss(DiagnosisScope scope) {
        DiagnosisScope.Failures failures = scope.failures();
        if (!failures.checks().isEmpty()) {
            return Optional.of(failures.checks().stream()
                    .sorted()
                    .map(FindingKind::id)
                    .collect(Collectors.joining(
                            ", ", "Because of an internal error, these problems are not checked: ", ".")));
        }
        return scope.hasStopped() || failures.restartedNanos().isPresent()
                ? Optional.of("Within the last hour, an internal error has made the diagnosis forget what it knew.")
                : Optional.empty();
    }
}
