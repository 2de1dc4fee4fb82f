package io.ticketing.app.cli.inspect.monitor;

import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.prometheus.metrics.model.snapshots.Quantiles;
import io.prometheus.metrics.model.snapshots.SummarySnapshot;
import io.ticketing.app.cli.inspect.monitor.PatternCounters.Counter;
import io.ticketing.app.cli.inspect.monitor.PatternCounters.Pattern;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.analysis.findings.Variant;
import io.ticketing.app.operations.analysis.ledger.Durations;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.KeyText;
import io.ticketing.server.metrics.MetricsBuilder;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Defines the monitor's metrics. Users' text is escaped in labels as it is on the screen. */
final class MonitorMetrics {
    private static final double NANOS_PER_SECOND = 1e9;

    private final MetricsBuilder out = new MetricsBuilder();
    private final MonitorReport report;

    private MonitorMetrics(MonitorReport report) {
        this.report = report;
    }

    /**
     * Returns the metrics of a report.
     *
     * @param isFresh whether the report is recent enough to speak for the present
     */
    static MetricSnapshots of(MonitorReport report, boolean isFresh) {
        MonitorMetrics metrics = new MonitorMetrics(report);
        metrics.addMonitor(isFresh);
        metrics.addIncidents();
        metrics.addFindings();
        metrics.addPatterns();
        return new MetricSnapshots(metrics.out.all());
    }

    private void addMonitor(boolean isFresh) {
        out.gauge(
                "ticketing_monitor_observing",
                "Whether the findings rest on the server's present keys and events.",
                report.isObserving() && isFresh ? 1 : 0);
        out.gauge(
                "ticketing_monitor_names_valid",
                "Whether the table of names can be read. If not, an earlier one is used.",
                report.faults().containsKey(Fault.NAMES) ? 0 : 1);
        out.gauge(
                "ticketing_monitor_fault_info",
                "What the monitor has lost: its sight, its names, its output, its journal or a part of its diagnosis. The label gives the reason.",
                report.faults().entrySet().stream()
                        .collect(Collectors.toMap(
                                fault -> Labels.of("lost", fault.getKey().id(), "reason", fault.getValue()), _ -> 1)));
        out.counter("ticketing_monitor_events", "Events that the monitor has examined.", report.events());
        out.counter("ticketing_monitor_missed_events", "Events that the monitor has missed.", report.missedEvents());
        out.gauge(
                "ticketing_monitor_findings_left_out",
                "Active findings beyond the limit of those that are listed.",
                report.diagnosis().leftOut());
    }

    /** An incident without lasting harm consists of a critical finding or an outage, which have alerts of their own. */
    private void addIncidents() {
        Map<Labels, Integer> open = new HashMap<>();
        Map<Labels, Integer> details = new HashMap<>();
        for (ReportedIncident each : report.incidents()) {
            if (each.incident().harm().isPresent()) {
                Labels labels =
                        Labels.of("subject", KeyText.escaped(each.subject()), "team", KeyText.escaped(each.team()));
                open.put(labels, 1);
                details.put(
                        labels.add("summary", each.summary())
                                .add("advice", each.advice())
                                .add("cause", each.cause())
                                .add("link", each.link()),
                        1);
            }
        }
        out.gauge("ticketing_incident", "Lasting harm to the clients of a pattern.", open);
        out.gauge(
                "ticketing_incident_info",
                "What each incident is about, what to do, and the link that opens it.",
                details);
    }

    /** Two findings can have the same labels. They are then one series, and the more important one gives its link. */
    private void addFindings() {
        FindingFormatter formatter = new FindingFormatter(report.names(), report.at());
        Map<Labels, Integer> active = new HashMap<>();
        Map<Labels, Labels> details = new HashMap<>();
        for (ReportedFinding each : report.findings()) {
            Labels labels = Labels.of(
                    "kind", each.finding().kind().id(),
                    "subject", KeyText.escaped(each.subject()),
                    "team", KeyText.escaped(each.team()));
            if (each.finding().is(Variant.LOCK_OUT)) {
                // A disk can hang meanwhile, which is a finding of the same kind and subject, but another page.
                labels = labels.add("cause", "lock-out");
            }
            active.put(labels.add("severity", each.finding().severity().id()), 1);
            details.putIfAbsent(
                    labels, labels.add("title", each.title(formatter)).add("link", each.link()));
        }
        out.gauge("ticketing_finding", "A finding that is active now.", active);

        out.gauge(
                "ticketing_finding_info",
                "The title of each active finding, and the link that opens it in the console.",
                details.values().stream().collect(Collectors.toMap(labels -> labels, _ -> 1)));
    }

    private void addPatterns() {
        Map<Labels, Pattern> all = report.patterns().stream().collect(Collectors.toMap(this::labelsOf, each -> each));
        out.counter("ticketing_pattern_requests", "Acquires that were answered.", counts(all, Counter.REQUESTS));
        out.counter(
                "ticketing_pattern_failures",
                "Acquires that failed: they waited until they timed out, or were answered busy.",
                counts(all, Counter.FAILURES));
        SummarySnapshot.Builder waits = SummarySnapshot.builder()
                .name("ticketing_pattern_wait_seconds")
                .help("How long acquires have waited, without standbys. The quantiles cover five minutes.");
        SummarySnapshot.Builder holds = SummarySnapshot.builder()
                .name("ticketing_pattern_hold_seconds")
                .help("How long the released locks were held. The quantiles cover five minutes.");
        Map<Labels, Number> lastGrants = new HashMap<>();
        all.forEach((labels, each) -> {
            waits.dataPoint(summary(
                    labels,
                    each.count(Counter.WAITS),
                    each.count(Counter.WAITED_NANOS),
                    each.totals().waits()));
            holds.dataPoint(summary(
                    labels,
                    each.count(Counter.HOLDS),
                    each.count(Counter.HELD_NANOS),
                    each.totals().holds()));
            each.lastGrant().ifPresent(time -> lastGrants.put(labels, time.getEpochSecond()));
        });
        out.add(waits.build());
        out.add(holds.build());
        out.gauge("ticketing_pattern_last_grant_timestamp_seconds", "When a key was last granted.", lastGrants);
    }

    private Labels labelsOf(Pattern pattern) {
        KeyPattern keys = pattern.totals().pattern();
        Service service = report.names().ofKey(keys.text()).orElse(Service.NONE);
        return Labels.of(
                "pattern", keys.shown(),
                "service", KeyText.escaped(service.name()),
                "team", KeyText.escaped(service.team()));
    }

    private static Map<Labels, Long> counts(Map<Labels, Pattern> all, Counter counter) {
        return all.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, each -> each.getValue().count(counter)));
    }

    private static SummarySnapshot.SummaryDataPointSnapshot summary(
            Labels labels, long count, long sumNanos, Optional<Durations.Percentiles> recent) {
        Quantiles quantiles = recent.map(known -> Quantiles.builder()
                        .quantile(0.5, known.medianNanos() / NANOS_PER_SECOND)
                        .quantile(0.99, known.p99Nanos() / NANOS_PER_SECOND)
                        .build())
                .orElse(Quantiles.EMPTY);
        return SummarySnapshot.SummaryDataPointSnapshot.builder()
                .labels(labels)
                .count(count)
                .sum(sumNanos / NANOS_PER_SECOND)
                .quantiles(quantiles)
                .build();
    }
}
