package io.ticketing.app.console.views.overview.answers;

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

/** Creates active findings with evidence. */
final class MeasuredFindings {
    private MeasuredFindings() {}

    static Finding of(
            long number,
            FindingKind kind,
            Severity severity,
            String subject,
            String key,
            long sinceNanos,
            Map<String, Number> evidence) {
        return new Finding(
                number,
                kind,
                severity,
                subject,
                List.of(),
                new LinkedHashSet<>(List.of(Key.of(key))),
                Optional.empty(),
                sinceNanos,
                OptionalLong.empty(),
                OptionalLong.empty(),
                List.of(),
                Cost.NONE,
                0,
                List.of(),
                new FindingMessage("", List.of()),
                new NextStep.ShowKeys(),
                new LinkedHashMap<>(evidence),
                Optional.empty());
    }
}
