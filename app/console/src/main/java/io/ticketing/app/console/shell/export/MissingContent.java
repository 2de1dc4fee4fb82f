package io.ticketing.app.console.shell.export;

import io.ticketing.app.operations.analysis.InsightSnapshot;
import io.ticketing.app.operations.analysis.Statistic;
import io.ticketing.app.operations.analysis.findings.DiagnosisScope;
import io.ticketing.app.operations.output.export.Exportable;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Knows which exports show results of the analysis. Without those, an empty file would say that nobody waits. */
final class MissingContent {
    static final Map<String, Statistic> STATISTIC_BY_ID = Map.ofEntries(
            Map.entry("blockers", Statistic.BLOCKERS),
            Map.entry("waits-chart", Statistic.BLOCKERS),
            Map.entry("waits", Statistic.WAIT_GRAPH),
            Map.entry("heat-map", Statistic.HEAT_MAP),
            Map.entry("overtaken", Statistic.FAIRNESS),
            Map.entry("contention", Statistic.CONTENDED_KEYS),
            Map.entry("contention-chart", Statistic.CONTENDED_KEYS),
            Map.entry("patterns", Statistic.PATTERNS),
            Map.entry("by-pattern", Statistic.PATTERNS),
            Map.entry("by-client", Statistic.CLIENTS),
            Map.entry("timeline", Statistic.TIMELINE),
            Map.entry("timeline-chart", Statistic.TIMELINE),
            Map.entry("overview-chart", Statistic.ACTIVITY));

    static final Set<String> IDS_OF_DIAGNOSIS = Set.of("findings", "incidents", "alarms");

    private MissingContent() {}

    /** Returns why this cannot be exported now, if it cannot. */
    static Optional<ExportStatus> of(Exportable wanted, InsightSnapshot insight) {
        Statistic statistic = STATISTIC_BY_ID.get(wanted.id());
        if (statistic != null && insight.missing().contains(statistic)) {
            return Optional.of(new ExportStatus.NoContent(insight.isAwaited()));
        }
        DiagnosisScope scope = insight.diagnosis().scope();
        boolean isAwaited = insight.isAwaited() || scope.isLoadingHistory();
        return IDS_OF_DIAGNOSIS.contains(wanted.id()) && (isAwaited || scope.hasStopped())
                ? Optional.of(new ExportStatus.NoContent(isAwaited))
                : Optional.empty();
    }
}
