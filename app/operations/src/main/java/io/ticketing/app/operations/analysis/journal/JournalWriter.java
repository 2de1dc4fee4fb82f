package io.ticketing.app.operations.analysis.journal;

import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.DiagnosisScope;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.state.session.JournalLink;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.Judge;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/**
 * Writes what a monitor concludes to a journal: its incidents and warnings, its diagnosis, what is usual, its sums, and the time in which it
 * has watched. Call it about once a second. It has no clock or thread of its own, and is not thread-safe.
 */
public final class JournalWriter {
    /** A monitor that takes over finds the same trouble within this time, so it ends the entries of others only then. */
    private static final long TAKEOVER_NANOS = TimeUnit.SECONDS.toNanos(20);

    private final LongPredicate claim;
    private final Consumer<List<JournalEntry>> sink;
    private final IncidentWriter incidents;
    private final DiagnosisWriter findings;
    private final NamesWriter table;
    private final WatchWriter watch = new WatchWriter();
    private WarningWriter warnings = new WarningWriter();
    private OptionalLong judgingNanos = OptionalLong.empty();
    private boolean standsBy;

    /** Creates a writer that is the only one, and passes its new entries and versions to the sink. */
    public JournalWriter(Consumer<List<JournalEntry>> sink) {
        this(Judge.getDefaultInstance(), _ -> true, sink);
    }

    /**
     * Creates a writer that takes turns with others.
     *
     * @param judge the identity of its monitor
     * @param claim asks at an instant for the right to write, as {@link JournalLink#claim} does
     */
    public JournalWriter(Judge judge, LongPredicate claim, Consumer<List<JournalEntry>> sink) {
        this.claim = claim;
        this.sink = sink;
        findings = new DiagnosisWriter(judge);
        incidents = new IncidentWriter(judge.getBuiltIn());
        table = new NamesWriter(judge);
    }

    /** Creates the writer of a monitor with this link to the nodes. */
    public static JournalWriter of(Judge identity, JournalLink link) {
        return new JournalWriter(identity, link::claim, link::write);
    }

    /**
     * Lets the analysis diagnose this instant, and writes what is due. This is a whole monitor, apart from its pages.
     *
     * @param now the instant, with the wall clock that dates the entries until the analysis knows the server's
     */
    public void write(Analysis analysis, NameLookup names, ClockMapping now) {
        Diagnosis diagnosis = analysis.diagnosisWithAlarms(now.nowNanos());
        DiagnosisScope scope = diagnosis.scope();
        Sight sight = scope.isComplete() ? Sight.COMPLETE : scope.isLive() ? Sight.READING_HISTORY : Sight.BLIND;
        write(analysis, diagnosis, sight, names, Map.of(), now);
    }

    /**
     * Writes what is due at this instant.
     *
     * @param diagnosis the analysis' diagnosis at this instant
     * @param announced for the subject of each incident, the pages that have reached the reader of the monitor's log
     */
    public void write(
            Analysis analysis,
            Diagnosis diagnosis,
            Sight sight,
            NameLookup names,
            Map<String, List<String>> announced,
            ClockMapping now) {
        Journal journal = analysis.journal();
        standsBy = !claim.test(now.nowNanos());
        boolean isJudging = !standsBy
                && sight == Sight.COMPLETE
                && diagnosis.active().stream().noneMatch(Finding::isFromJournal);
        judgingNanos = isJudging ? OptionalLong.of(judgingNanos.orElse(now.nowNanos())) : OptionalLong.empty();
        Round round = new Round(
                journal,
                journal.hasClock() ? journal.clock() : now,
                now.nowNanos(),
                sight == Sight.COMPLETE,
                judgingNanos.stream().anyMatch(nanos -> now.nowNanos() - nanos >= TAKEOVER_NANOS));
        if (standsBy) {
            incidents.standBy(analysis.incidents(), announced, round);
            warnings = new WarningWriter();
        } else {
            table.write(names.table(), round);
            // An incident is resumed from the moment of its last version. A new one would hide the history since then.
            // Before a takeover, the analysis lacks the built-in monitor's incidents, and would write them a second
            // time.
            if (!sight.awaitsHistory() && !analysis.awaitsTakeover()) {
                findings.write(diagnosis, names.declared(), round);
                incidents.write(analysis.incidents(), analysis.incidentRecords(), names, announced, round);
                warnings.write(diagnosis, round);
            }
            if (sight == Sight.COMPLETE) {
                analysis.usualEntries(now.nowNanos()).forEach(entry -> round.write(entry.toBuilder()));
                analysis.sumsEntries().forEach(entry -> round.write(entry.toBuilder()));
            }
            watch.write(diagnosis, sight, round);
        }
        if (!round.entries().isEmpty()) {
            sink.accept(round.entries());
        }
    }

    /** Returns whether another monitor had the right to write at the last turn. */
    public boolean standsBy() {
        return standsBy;
    }
}
