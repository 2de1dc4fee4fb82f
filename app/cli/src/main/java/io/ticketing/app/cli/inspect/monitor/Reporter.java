package io.ticketing.app.cli.inspect.monitor;

import io.ticketing.app.cli.inspect.ConsoleLinks;
import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.incidents.Incident;
import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.analysis.incidents.IncidentLister;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord;
import io.ticketing.app.operations.analysis.journal.JournalWriter;
import io.ticketing.app.operations.analysis.journal.Sight;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.DeclaredKeys;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.Journal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Asks an analysis for what the monitor reports, logs the changes of its findings or incidents, and writes them to the
 * journal. This class is not thread-safe.
 */
final class Reporter {
    /** The percentiles of hundreds of patterns cost more than a diagnosis, and are scraped far less often. */
    private static final long PATTERNS_EVERY_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final ReportedFindings findings;
    private PatternCounters patterns = new PatternCounters();
    private final ReportedIncidents incidents;

    private final MonitorLog log;
    private final Supplier<JournalWriter> journal;
    private final Counter events = new Counter();
    private final Counter missedEvents = new Counter();
    private Diagnosis diagnosis = Diagnosis.NONE;
    private @Nullable Analysis diagnosedBy;
    private boolean isCounting;
    private long patternsNanos;

    /** Counts from the first total that it sees, and goes on when an analysis that begins afresh starts again at 0. */
    private static final class Counter {
        private OptionalLong lastTotal = OptionalLong.empty();
        private long count;

        void follow(long total) {
            long before = lastTotal.orElse(total);
            count += total < before ? total : total - before;
            lastTotal = OptionalLong.of(total);
        }

        void forgetTotal() {
            lastTotal = OptionalLong.empty();
        }
    }

    Reporter(ConsoleLinks links, MonitorLog log, Supplier<JournalWriter> journal) {
        this.journal = journal;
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
            Sight ofServer,
            NameLookup names,
            Map<Fault, String> otherFaults,
            ClockMapping now) {
        Optional<String> blindness = DiagnosisFaults.blindness(next.scope(), now.nowNanos());
        Sight sight = blindness.isPresent() ? Sight.BLIND : ofServer;
        Map<Fault, String> faults = new HashMap<>(otherFaults);
        blindness.ifPresent(why -> faults.put(Fault.SIGHT, why));
        DiagnosisFaults.loss(next.scope()).ifPresent(why -> faults.put(Fault.DIAGNOSIS, why));
        if (isCounting && !analysis.equals(diagnosedBy)) {
            // Another analysis has also counted the history, which must not look like new requests.
            isCounting = false;
            events.forgetTotal();
            missedEvents.forgetTotal();
            patterns = new PatternCounters();
        }
        if (sight != Sight.READING_HISTORY) {
            diagnosis = sight == Sight.FROM_JOURNAL ? withoutGuesses(next) : next;
            findings.update(diagnosis, analysis.equals(diagnosedBy), sight == Sight.COMPLETE, names, now)
                    .forEach(change -> log.print(change, names, now));
            diagnosedBy = analysis;
        }
        incidents.noteOutput(log instanceof IncidentLog && !faults.containsKey(Fault.OUTPUT));
        if (!isCounting && sight == Sight.COMPLETE) {
            MissedEnds.of(analysis, now.nowNanos()).forEach(page -> incidents.endMissed(page, names, now));
        }
        List<Incident> open = analysis.incidents().stream()
                .filter(incident -> sight != Sight.READING_HISTORY
                        || incident.resumption().page().isPresent())
                .toList();
        incidents.update(open, sight == Sight.COMPLETE, names, now);
        journal.get().write(analysis, next, sight, names, incidents.announced(), now);
        if (!isCounting && sight == Sight.COMPLETE) {
            isCounting = true;
            patternsNanos = now.nowNanos() - PATTERNS_EVERY_NANOS;
        }
        if (isCounting) {
            events.follow(next.scope().events());
            missedEvents.follow(analysis.missedEvents());
        }
        if (isCounting && now.nowNanos() - patternsNanos >= PATTERNS_EVERY_NANOS) {
            patternsNanos = now.nowNanos();
            patterns.update(analysis.patternTotals(patternsNanos), now);
        }
        return new MonitorReport(
                now,
                sight.isObserving(),
                diagnosis,
                findings.active(),
                incidents.open(),
                lastHourOf(analysis, now.nowNanos()),
                patterns.all(),
                events.count,
                missedEvents.count,
                names,
                Map.copyOf(faults));
    }

    /** A month's journal is long, so it is read only when somebody opens the page. */
    private Supplier<IncidentList> lastHourOf(Analysis analysis, long nowNanos) {
        List<IncidentRecord> open = incidents.records();
        Journal stored = analysis.journal();
        List<IncidentRecord> own = analysis.incidentRecords();
        Diagnosis found = diagnosis;
        return () -> new IncidentLister()
                .list(stored, own, found, DeclaredKeys.NONE, nowNanos)
                .since(nowNanos - TimeUnit.HOURS.toNanos(1))
                .withOpen(open);
    }

    /** Without the history, the analysis may take a finding for a milder one, or for one of another subject. */
    private static Diagnosis withoutGuesses(Diagnosis all) {
        List<Finding> sure = all.active().stream()
                .filter(finding -> finding.isFromJournal() || finding.severity() == Severity.CRITICAL)
                .toList();
        return new Diagnosis(sure, List.of(), all.leftOut(), all.scope());
    }
}
