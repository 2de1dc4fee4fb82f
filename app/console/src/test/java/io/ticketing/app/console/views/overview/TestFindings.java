package io.ticketing.app.console.views.overview;

import io.ticketing.app.operations.analysis.findings.EvidenceChart;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.ledger.Cost;
import io.ticketing.protocol.Key;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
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
        return of(number, key, severity, untilNanos, chart, Map.of(), new NextStep.ShowKeys());
    }

    static Finding withEvidence(Severity severity, OptionalLong untilNanos, Map<String, Number> evidence) {
        return of(1, "a", severity, untilNanos, Optional.empty(), evidence, new NextStep.ShowKeys());
    }

    static Finding withStep(NextStep step) {
        return of(1, "a", Severity.WARNING, OptionalLong.empty(), Optional.empty(), Map.of(), step);
    }

    private static Finding of(
            long number,
            String key,
            Severity severity,
            OptionalLong untilNanos,
            Optional<EvidenceChart> chart,
            Map<String, Number> evidence,
            NextStep step) {
        Cost cost = new Cost(evidence.getOrDefault("latestFailures", 0).longValue(), 0, 0, 0);
        return new Finding(
                number,
                FindingKind.HOT_KEY,
                severity,
                key,
                List.of(),
                new LinkedHashSet<>(List.of(Key.of(key))),
                Optional.empty(),
                0,
                OptionalLong.empty(),
                untilNanos,
                List.of(),
                cost,
                0,
                List.of(new FindingMessage("hot.blameless", List.of())),
                new FindingMessage("hot.advice", List.of()),
                step,
                new LinkedHashMap<>(evidence),
                chart);
    }
}
