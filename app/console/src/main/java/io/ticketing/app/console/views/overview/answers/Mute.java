package io.ticketing.app.console.views.overview.answers;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.Severity;
import java.util.List;
import java.util.Map;

/**
 * How bad a finding was when the operator muted it. Instances are immutable.
 *
 * @param hasLapsed whether the finding has been worse at any time since then
 */
public record Mute(long atNanos, Severity severity, Map<String, Number> evidence, boolean hasLapsed) {
    /** The evidence that measures present harm. Totals such as the lost time grow even while nothing changes. */
    private static final List<String> HARM = List.of("waiting", "blockedClients", "holdSeconds", "waitSeconds");

    private static final String FAILURES = "failures";

    /** A small figure doubles by chance, so it must also grow by this much. */
    private static final int MIN_GROWTH = 3;

    Mute after(Finding finding) {
        return new Mute(atNanos, severity, evidence, hasLapsed || isWorse(finding));
    }

    private boolean isWorse(Finding finding) {
        return !severity.isAtLeast(finding.severity())
                || (count(evidence, FAILURES) == 0 && count(finding.evidence(), FAILURES) > 0)
                || HARM.stream()
                        .anyMatch(name -> isClearlyMore(count(finding.evidence(), name), count(evidence, name)));
    }

    private static boolean isClearlyMore(long now, long then) {
        return now >= Math.max(2 * then, then + MIN_GROWTH);
    }

    private static long count(Map<String, Number> figures, String name) {
        return figures.getOrDefault(name, 0).longValue();
    }
}
