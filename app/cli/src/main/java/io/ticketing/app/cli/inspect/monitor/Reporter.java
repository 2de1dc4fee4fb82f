package io.ticketing.app.cli.inspect.monitor;

import io.ticketing.app.cli.inspect.ConsoleLinks;
import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.NameLookup;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Asks an analysis for what the monitor reports, and logs the changes of its findings or incidents. This class is not thread-safe. */
final class Reporter {
    /** The percentiles of hundreds of patterns cost more than a diagnosis, and are scraped far less often. */
    private static final long PATTERNS_EVERY_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final ReportedFindings findings;
    private final PatternCounters patterns = new PatternCounters();
    private final ReportedIncidents incidents;
    private final MonitorLog log;
    private Diagnosis diagnosis = Diagnosis.NONE;
    private @Nullable Analysis diagnosedBy;
    private @Nullable Start start;
    private long patternsNanos;

    /** What the analysis had counted when the history was complete. */
    private record Start(long events, long missedEvents) {}

    /** How much the analysis knows. */
    enum Sight {
        /** Keys and events are not arriving. The findings about keys stay as they were last seen. */
        BLIND,
        /** The history is being read. Without it, the findings would be guesses that change a moment later. */
        READING_HISTORY,
        COMPLETE
    }

    Reporter(ConsoleLinks links, MonitorLog log) {
        this.incidents = new ReportedIncidents(links, log);
        this.findings = new ReportedFindings(links);
        this.log = log;
    }

    /**
     * Returns the report for this moment.
     *
     * @param next the analysis' diagnosis at this moment
     */
    MonitorReport report(
            Analysis analysis,
            Diagnosis next,
            Sight sight,
            NameLookup names,
            Map<Fault, String> faults,
            ClockMapping now) {
        if (sight != Sight.READING_HISTORY) {
            diagnosis = next;
            findings.update(next, analysis.equals(diagnosedBy), sight == Sight.COMPLETE, names, now)
                    .forEach(change -> log.print(change, names, now));
            incidents.update(analysis.incidents(), sight == Sight.COMPLETE, names, now);
            diagnosedBy = analysis;
        }
        if (start == null && sight == Sight.COMPLETE) {
            start = new Start(next.scope().events(), analysis.missedEvents());
            patternsNanos = now.nowNanos() - PATTERNS_EVERY_NANOS;
        }
        if (start != null && now.nowNanos() - patternsNanos >= PATTERNS_EVERY_NANOS) {
            patternsNanos = now.nowNanos();
            patterns.update(analysis.patternTotals(patternsNanos), now);
        }
        return new MonitorReport(
                now,
                sight == Sight.COMPLETE,
                diagnosis,
                findings.active(),
                incidents.open(),
                patterns.all(),
                start == null ? 0 : next.scope().events() - start.events(),
                start == null ? 0 : analysis.missedEvents() - start.missedEvents(),
                names,
                faults);
    }
}
