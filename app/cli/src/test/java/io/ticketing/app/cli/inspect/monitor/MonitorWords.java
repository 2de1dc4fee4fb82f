package io.ticketing.app.cli.inspect.monitor;

import io.prometheus.metrics.model.snapshots.DataPointSnapshot;
import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.cli.inspect.ConsoleLinks;
import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.DiagnosisScope;
import io.ticketing.app.operations.analysis.journal.JournalWriter;
import io.ticketing.app.operations.analysis.journal.Sight;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.protocol.HostPort;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** One life of {@code ticketing monitor --incidents --json}, around an analysis that a test feeds. */
public final class MonitorWords {
    private static final ConsoleLinks LINKS = ConsoleLinks.of(Target.at(HostPort.DEFAULT));

    private final StringWriter log = new StringWriter();
    private final Analysis analysis;
    private final Reporter reporter;
    private MonitorPages pages;

    public MonitorWords(Analysis analysis, JournalWriter writer) {
        this.analysis = analysis;
        reporter = new Reporter(LINKS, new IncidentLog(new Printer(new PrintWriter(log), true)), () -> writer);
    }

    public Analysis analysis() {
        return analysis;
    }

    /** Makes the report of one second, and returns the lines that it has printed. */
    public List<String> report(ClockMapping now) {
        Diagnosis diagnosis = analysis.diagnosisWithAlarms(now.nowNanos());
        boolean isLive = diagnosis.scope().observationState() == DiagnosisScope.ObservationState.LIVE;
        MonitorReport report = reporter.report(
                analysis, diagnosis, isLive ? Sight.COMPLETE : Sight.BLIND, NameTable.EMPTY, Map.of(), now);
        pages = new MonitorPages(report, LINKS, now::nowNanos);
        List<String> lines = log.toString().lines().toList();
        log.getBuffer().setLength(0);
        return lines;
    }

    public String findings() {
        return pages.findings();
    }

    /** Returns the summaries of {@code ticketing_incident_info} by their subjects. */
    public Map<String, String> alerts() {
        return pages.metrics().stream()
                .filter(metric -> metric.getMetadata().getName().startsWith("ticketing_incident"))
                .flatMap(metric -> metric.getDataPoints().stream())
                .map(DataPointSnapshot::getLabels)
                .filter(labels -> labels.contains("summary"))
                .collect(Collectors.toMap(labels -> labels.get("subject"), labels -> labels.get("summary")));
    }
}
