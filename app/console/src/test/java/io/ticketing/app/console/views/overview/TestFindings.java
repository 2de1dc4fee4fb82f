package io.ticketing.app.console.views.overview;

import io.ticketing.app.operations.analysis.findings.EvidenceChart;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.protocol.Key;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Creates findings for tests that do not care how they were diagnosed. */
final class TestFindings {
    private TestFindings() {}

    static Finding warning(long number, String key) {
        return of(number, key, Severity.WARNING, OptionalLong.empty(), Optional.empty());
    }

    static Finding critical(long number, String key) {
        return of(number, key, Severity.CRITICAL, OptionalLong.empty(), Optional.empty());
    }

    static Finding of(
            long number, String key, Severity severity, OptionalLong untilNanos, Optional<EvidenceChart> chart) {
        return new Finding(
                number,
                FindingKind.HOT_KEY,
                severity,
                key,
                List.of(),
                new LinkedHashSet<>(List.of(Key.of(key))),
                Optional.empty(),
                0,
                untilNanos,
                0,
                List.of(new FindingMessage("hot.blameless", List.of())),
                new FindingMessage("hot.advice", List.of()),
                new NextStep.ShowKeys(),
                new LinkedHashMap<>(),
                chart);
    }
}
