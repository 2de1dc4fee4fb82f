package io.ticketing.app.cli.inspect.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.expositionformats.OpenMetricsTextFormatWriter;
import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.cli.inspect.ConsoleLinks;
import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.analysis.InsightQuery;
import io.ticketing.app.operations.analysis.alarms.SavedThresholds;
import io.ticketing.app.operations.analysis.journal.JournalWriter;
import io.ticketing.app.operations.analysis.journal.Sight;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.AlarmSettings;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.state.Judges;
import io.ticketing.app.operations.state.Store;
import io.ticketing.app.operations.state.session.JournalLink;
import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.app.operations.testing.ScriptedLocks;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.Judge;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/** A monitor of a single server in virtual time, to which a test gives the server's signals. */
final class SimulatedMonitor {
    private static final Target SERVER = Target.at(HostPort.DEFAULT);
    private static final long WALL_MILLIS = 1_764_590_400_000L;

    final StringWriter log = new StringWriter();
    final List<JournalEntry> written = new ArrayList<>();
    final AtomicReference<Journal> journal;
    final MonitorPages pages;
    NameLookup names = NameTable.EMPTY;
    Map<Fault, String> faults = Map.of();
    long nowNanos;
    boolean isAnalysisBroken;
    boolean standsBy;

    private final Store store = Store.onCallingThread(() -> nowNanos);
    private final AnalysisRequest request =
            new AnalysisRequest(InsightQuery.DEFAULT, SavedThresholds.of(SERVER, AlarmSettings.DEFAULT));
    private final Analysis analysis = Analysis.withoutTimelines(request, this::readClock);
    private JournalWriter writer = new JournalWriter(Judge.getDefaultInstance(), _ -> !standsBy, this::write);
    private Reporter reporter;

    SimulatedMonitor(long startNanos, boolean json) {
        this(startNanos, json, FindingLog::new);
    }

    SimulatedMonitor(long startNanos, boolean json, Function<Printer, MonitorLog> kindOfLog) {
        this(
                startNanos,
                json,
                kindOfLog,
                new AtomicReference<>(Journal.of(new ClockMapping(0, WALL_MILLIS), List.of())));
    }

    /** Creates a monitor of a server whose journal other monitors may share. */
    SimulatedMonitor(
            long startNanos, boolean json, Function<Printer, MonitorLog> kindOfLog, AtomicReference<Journal> journal) {
        this.journal = journal;
        nowNanos = startNanos;
        reporter = new Reporter(
                ConsoleLinks.of(SERVER), kindOfLog.apply(new Printer(new PrintWriter(log), json)), () -> writer);
        analysis.onFailure(
                (_, bug) -> assertThat(isAnalysisBroken).as("%s", bug).isTrue());
        var _ = store.listen((state, changes) -> analysis.accept(state, changes, nowNanos));
        store.dispatch(new Action.TargetChosen(SERVER, false));
        pages = new MonitorPages(nextReport(Sight.BLIND), ConsoleLinks.of(SERVER), () -> nowNanos);
        receive(new Signal.Snapshot(List.of(), 0, nowNanos));
    }

    /** Makes this the monitor that a server runs itself. */
    void beBuiltIn() {
        writer = new JournalWriter(Judges.builtIn(""), _ -> !standsBy, this::write);
    }

    /** Makes this an operator's monitor, which becomes the judge at its first turn, or whose writes are all refused. */
    void beOperators(boolean hasToken) {
        Judge identity = Judge.newBuilder().setId("started at " + nowNanos).build();
        request.setMonitor(identity);
        writer = new JournalWriter(
                identity,
                _ -> {
                    journal.updateAndGet(known -> hasToken ? known.withJudge(Optional.of(identity)) : known);
                    return true;
                },
                hasToken ? this::write : _ -> {});
    }

    /** Lets this monitor take turns with others at the nodes behind this link. */
    void writeThrough(Judge identity, JournalLink link) {
        request.setMonitor(identity);
        writer = JournalWriter.of(identity, link);
    }

    private void write(List<JournalEntry> entries) {
        written.addAll(entries);
        journal.set(journal.get().with(entries));
    }

    /** Returns the newest version of each entry of a kind, the oldest entry first. */
    List<JournalEntry> stored(JournalEntry.KindCase kind) {
        return List.copyOf(new TreeMap<>(journal.get().of(kind)).values());
    }

    private long readClock(long nanos) {
        if (isAnalysisBroken) {
            throw new IllegalStateException("made up");
        }
        return wallMillisAt(nanos);
    }

    static long wallMillisAt(long nanos) {
        return WALL_MILLIS + TimeUnit.NANOSECONDS.toMillis(nanos);
    }

    /** Gives the analysis a table of names, whose prefixes then group the keys. */
    void declare(NameLookup table) {
        request.query(query -> query.withDeclared(table.declared()));
    }

    /** Lets this analysis of a history take the place of that monitor's. The lines go to that monitor's log. */
    void takeOverFrom(SimulatedMonitor live) {
        reporter = live.reporter;
    }

    void setLoadingHistory() {
        analysis.setLoadingHistory(OptionalDouble.of(0));
    }

    void receive(Signal signal) {
        store.dispatch(new Action.Observed(SERVER, signal));
    }

    /** Receives the new events of a script, and the keys that they have changed. */
    void receive(EventScript script, List<ReportedKey> changed, List<Key> gone) {
        nowNanos = script.now;
        receive(new Signal.Events(script.take(), 0));
        receive(new Signal.Delta(changed, gone, changed.size(), 0, nowNanos));
    }

    /** Lets time pass for these locks, with a report in each second. */
    void pass(ScriptedLocks locks, int seconds, Sight sight) {
        for (int second = 0; second < seconds; second++) {
            locks.after(1);
            receive(locks.script, List.of(locks.keys()), List.of());
            report(sight);
        }
    }

    ConsoleState state() {
        return store.state();
    }

    void readJournal() {
        store.dispatch(new Action.JournalRead(SERVER, journal.get()));
    }

    void report(Sight sight) {
        readJournal();
        pages.show(nextReport(sight));
    }

    private MonitorReport nextReport(Sight sight) {
        ClockMapping now = new ClockMapping(nowNanos, wallMillisAt(nowNanos));
        return reporter.report(analysis, analysis.diagnosisWithAlarms(nowNanos), sight, names, faults, now);
    }

    /** Returns the samples of the metrics whose names begin with this text, as Prometheus gets them. */
    List<String> samples(String start) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try {
            OpenMetricsTextFormatWriter.builder().build().write(text, pages.metrics());
        } catch (IOException inMemory) {
            throw new UncheckedIOException(inMemory);
        }
        return text.toString(StandardCharsets.UTF_8)
                .lines()
                .filter(line -> line.startsWith(start))
                .toList();
    }
}
