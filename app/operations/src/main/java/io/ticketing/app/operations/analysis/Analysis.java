package io.ticketing.app.operations.analysis;

import io.ticketing.app.operations.analysis.alarms.Alarm;
import io.ticketing.app.operations.analysis.alarms.AlarmsSnapshot;
import io.ticketing.app.operations.analysis.alarms.Threshold;
import io.ticketing.app.operations.analysis.alarms.ThresholdMonitor;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.DiagnosisScope;
import io.ticketing.app.operations.analysis.findings.Loading;
import io.ticketing.app.operations.analysis.findings.engine.DiagnosisEngine;
import io.ticketing.app.operations.analysis.findings.engine.ThresholdFindings;
import io.ticketing.app.operations.analysis.findings.stored.StoredDiagnosis;
import io.ticketing.app.operations.analysis.incidents.Incident;
import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.analysis.incidents.IncidentLister;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord;
import io.ticketing.app.operations.analysis.locks.InsightLimits;
import io.ticketing.app.operations.analysis.locks.Wait;
import io.ticketing.app.operations.analysis.nodes.NodeAbsences;
import io.ticketing.app.operations.analysis.statistics.activity.Activity;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternTotals;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.Bugs;
import io.ticketing.app.operations.platform.Fuses;
import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.state.KeyMirror;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.app.operations.state.Tenure;
import io.ticketing.observer.ObservedWaiter;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The pipeline from the updates of a store to statistics, findings and alarms. A live server, its history and a
 * recording all pass through this class, in the window and in commands, so they give the same results.
 *
 * <p>An internal error in a check or a statistic costs only that part. After any other, the analysis has no results for
 * some seconds, and then begins afresh from the present keys.
 *
 * <p>It has no clock or thread of its own: the caller passes instants of the store's monotonic clock, from which
 * {@link ObservedTime} derives the moment that is judged. Any thread may
 * call {@link #insight} and {@link #alarms}, and one thread at a time may call the other methods.
 */
public final class Analysis {
    private static final long EVALUATE_EVERY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long AWAIT_NODES_NANOS = TimeUnit.MINUTES.toNanos(5);

    private final NodeAbsences absences = new NodeAbsences();
    private final IncidentLister lister = new IncidentLister();
    private final AnalysisRequest request;
    private final LongUnaryOperator wallMillis;
    private final InsightLimits limits;
    private long writerSinceNanos = Long.MAX_VALUE;
    private final Predicate<Key> keys;
    private final boolean isOnlyForAlarms;
    private final ThresholdMonitor monitor;

    private ObservedTime time = new ObservedTime(Long.MIN_VALUE);
    private Insight insight;
    private @Nullable Stop stop;
    private BiConsumer<String, Throwable> failureListener = Analysis::report;
    private Consumer<Alarm> alarmListener = _ -> {};
    private List<Threshold> watched = List.of();
    private ConsoleState state = ConsoleState.EMPTY;
    private long evaluatedNanos;
    private OptionalDouble historyShare = OptionalDouble.empty();
    private boolean hasWholeSnapshot;
    private Diagnosis diagnosis = Diagnosis.NONE;
    private volatile InsightSnapshot snapshot = InsightSnapshot.NONE;
    private volatile AlarmsSnapshot alarms = AlarmsSnapshot.NONE;

    /** The present instant at which an error stopped the analysis, and the keys, which follow the updates meanwhile. */
    private record Stop(long sinceNanos, KeyMirror keys) {}

    /**
     * Creates an analysis that has seen nothing yet.
     *
     * @param wallMillis converts a monotonic instant to milliseconds since 1970
     */
    public Analysis(AnalysisRequest request, LongUnaryOperator wallMillis) {
        this(request, wallMillis, InsightLimits.DEFAULT);
    }

    Analysis(AnalysisRequest request, LongUnaryOperator wallMillis, InsightLimits limits) {
        this(request, wallMillis, limits, _ -> true, false);
    }

    private Analysis(
            AnalysisRequest request,
            LongUnaryOperator wallMillis,
            InsightLimits limits,
            Predicate<Key> keys,
            boolean isOnlyForAlarms) {
        this.request = request;
        this.wallMillis = wallMillis;
        this.limits = limits;
        this.keys = key -> !TestTraffic.isTagged(key) && keys.test(key);
        this.isOnlyForAlarms = isOnlyForAlarms;
        this.insight = new Insight(limits, absences, this::failed, 0);
        this.monitor = new ThresholdMonitor(absences, isOnlyForAlarms, insight.account);
    }

    /**
     * Creates an analysis that raises alarms for the selected keys, and saves the cost of statistics and timelines. It
     * takes every threshold literally, so it suits only thresholds that the user chose.
     */
    public static Analysis ofAlarms(AnalysisRequest request, LongUnaryOperator wallMillis, Predicate<Key> keys) {
        return new Analysis(request, wallMillis, InsightLimits.DEFAULT.withoutViews(), keys, true);
    }

    /** Creates an analysis for a command, which saves the timelines and percentiles that only the console shows. */
    public static Analysis withoutTimelines(AnalysisRequest request, LongUnaryOperator wallMillis) {
        return new Analysis(request, wallMillis, InsightLimits.DEFAULT.withoutViews());
    }

    /** Converts an instant of {@link System#nanoTime} to milliseconds since 1970. */
    public static long systemWallMillis(long nanos) {
        return new ClockMapping(System.nanoTime(), System.currentTimeMillis()).wallMillisAt(nanos);
    }

    /** Sets the listener that is told of each alarm when it starts and when it ends. */
    public void onAlarm(Consumer<Alarm> listener) {
        alarmListener = listener;
    }

    /** Sets who is told of each internal error, with the name of the part that failed, instead of the log. */
    public void onFailure(BiConsumer<String, Throwable> listener) {
        failureListener = listener;
    }

    private void failed(String part, Throwable bug) {
        failureListener.accept(part, bug);
    }

    /** The assertion keeps the recovery from hiding an error from the tests. */
    private static void report(String part, Throwable bug) {
        Bugs.report(part, bug);
        assert false : bug;
    }

    /** Applies one update of the store. An update that discards all keys and events starts the analysis afresh. */
    public void accept(ConsoleState next, Changes observed, long arrivedNanos) {
        Changes changes = observed.about(keys);
        if (changes.newServer() && changes.replaceAll()) {
            stop = null;
            time = new ObservedTime(arrivedNanos);
            begin(arrivedNanos);
        }
        state = next;
        List<ObservedTime.Step> due = new ArrayList<>();
        attempt(() -> {
            due.addAll(time.accept(next, changes, arrivedNanos));
            apply(changes, due, !observed.events().isEmpty(), time.at(arrivedNanos));
        });
        if (stop != null) {
            // It does no harm if the update that failed had already changed some keys.
            due.stream().map(ObservedTime.Step::changes).forEach(stop.keys()::apply);
            time.releaseAll(stop.keys());
            stop.keys().apply(changes);
        }
        resumeIfRested(arrivedNanos);
        long nowNanos = time.at(arrivedNanos);
        if (nowNanos - evaluatedNanos >= EVALUATE_EVERY_NANOS) {
            evaluateAlarms(nowNanos);
        }
    }

    private void begin(long nowNanos) {
        absences.update(Nodes.NONE, nowNanos);
        evaluatedNanos = nowNanos;
        hasWholeSnapshot = false;
        insight = new Insight(limits, absences, this::failed, time.begunNanos());
        monitor.restart(insight.account, nowNanos);
    }

    private void apply(Changes changes, List<ObservedTime.Step> due, boolean hasEvents, long nowNanos) {
        followRequest();
        if (request.isOfMonitor() && state.journal().hasClock()) {
            insight.account.sumUpBy(state.journal().clock());
        }
        insight.handover.follow(state.journal(), time.presentNanos());
        insight.accept(state, changes, due, time.isComplete(), nowNanos);
        if (time.isMixed()) {
            // The clock may stand still while the tracker changes.
            insight.statistics.discardAnswersBefore(Long.MAX_VALUE);
        }
        due.forEach(step -> monitor.accept(state, step.changes(), hasEvents));
        advance(nowNanos);
    }

    /** Does some work unless the analysis has stopped, and stops it if the work fails and may have left its state broken. */
    private void attempt(Runnable work) {
        if (stop != null) {
            return;
        }
        try {
            work.run();
        } catch (RuntimeException | Error bug) {
            stop = new Stop(time.presentNanos(), insight.tracker.keys());
            snapshot = InsightSnapshot.STOPPED;
            alarms = AlarmsSnapshot.NONE;
            failed("the diagnosis", bug);
        }
    }

    /** Begins afresh from the present keys. Whoever loaded the history learns of that from {@link #scope}. */
    private void resumeIfRested(long presentNanos) {
        Stop ended = stop;
        if (ended == null || presentNanos - ended.sinceNanos() < Fuses.REST_NANOS) {
            return;
        }
        time.releaseAll(ended.keys());
        time = time.afresh(presentNanos);
        stop = null;
        attempt(() -> {
            Changes all = ended.keys().asChanges();
            List<ObservedTime.Step> due = time.accept(state, all, presentNanos);
            long nowNanos = time.at(presentNanos);
            DiagnosisEngine failed = insight.engine;
            begin(nowNanos);
            insight.engine.replace(failed, nowNanos);
            apply(all, due, false, nowNanos);
        });
        if (stop != null) {
            stop = new Stop(presentNanos, ended.keys());
        }
    }

    private void followRequest() {
        absences.update(state.nodes(), time.presentNanos());
        insight.account.patterns().declare(request.query().declared());
        if (!watched.equals(request.thresholds())) {
            watched = request.thresholds();
            monitor.watch(watched, moment(time.presentNanos()));
        }
    }

    private void advance(long nowNanos) {
        insight.advance(
                historyShare.isPresent(), request.ignoresBuiltIn(state.journal()), nowNanos, time.presentNanos());
    }

    /** Recomputes {@link #insight} and {@link #alarms} for this instant, which must not be before the last update. */
    public void refresh(long presentNanos) {
        Diagnosis diagnosis = diagnosis(presentNanos);
        long nowNanos = time.at(presentNanos);
        if (time.isMixed()) {
            attempt(() -> snapshot = (hasWholeSnapshot ? snapshot : InsightSnapshot.AWAITED)
                    .standingStill(diagnosis, incidentList(presentNanos), time.lastKeysNanos(), nowNanos));
        } else if (!isOnlyForAlarms) {
            hasWholeSnapshot |= time.isComplete();
            attempt(() -> snapshot = insight.statistics.snapshot(
                    request.query(),
                    diagnosis,
                    insight.engine.keysExaminedNanos(),
                    incidentList(presentNanos),
                    time.lastKeysNanos(),
                    nowNanos));
        }
        evaluateAlarms(nowNanos);
    }

    /** Like {@link #refresh}, but reuses no statistics of the last second. Use it when no later refresh may follow. */
    public void refreshFully(long nowNanos) {
        insight.statistics.discardAnswersBefore(time.at(nowNanos));
        refresh(nowNanos);
    }

    /**
     * Like {@link #refreshFully}, for a time that stands still. The last run of the checks may be seconds old, and no
     * later one follows, so they run once more at this instant.
     */
    public void refreshAtRest(long nowNanos) {
        if (insight.engine.examinedNanos() != time.at(nowNanos)) {
            insight.engine.makeDue();
        }
        refreshFully(nowNanos);
    }

    private void evaluateAlarms(long nowNanos) {
        evaluatedNanos = nowNanos;
        List<Alarm> changed = new ArrayList<>();
        attempt(() -> {
            changed.addAll(monitor.evaluate(moment(nowNanos), moment(time.presentNanos())));
            alarms = monitor.snapshot();
        });
        changed.forEach(alarmListener);
    }

    private ClockMapping moment(long nanos) {
        return new ClockMapping(nanos, wallMillis.applyAsLong(nanos));
    }

    /**
     * Returns the findings that a reader shows, without the alarms: those of the monitor that judges the server, or else its
     * own. This costs far less than {@link #assess}.
     */
    public Diagnosis diagnosis(long presentNanos) {
        Journal journal = state.journal();
        return diagnose(
                () -> insight.choice.choose(
                        insight.engine.diagnosis().withScope(scope()),
                        journal,
                        this::asReader,
                        () -> lister.endedWarnings(journal),
                        presentNanos),
                presentNanos);
    }

    /** Makes {@link #diagnosis} return this analysis' own findings from now on. */
    public void ignoreJudge() {
        insight.choice.ignoreJudge();
    }

    private Diagnosis diagnose(Supplier<Diagnosis> result, long presentNanos) {
        resumeIfRested(presentNanos);
        long nowNanos = time.at(presentNanos);
        attempt(() -> {
            followRequest();
            advance(nowNanos);
            Diagnosis next = result.get();
            // Views take the same instance to mean that nothing has changed.
            diagnosis = next.isSameAs(diagnosis) ? diagnosis : next;
        });
        return stop == null ? diagnosis : Diagnosis.STOPPED;
    }

    private Optional<StoredDiagnosis.Reader> asReader(Set<Key> named) {
        return state.link().isLive()
                ? Optional.of(new StoredDiagnosis.Reader(
                        time.presentStates(named, insight.tracker.keys()),
                        request.query().declared(),
                        request.thresholds()))
                : Optional.empty();
    }

    /** Returns the open incidents, the worst first. This costs nothing, and lets no time pass. */
    public List<Incident> incidents() {
        return stop == null ? insight.incidents.incidents() : List.of();
    }

    /** Returns the records of this analysis' incidents, also of those that have ended. */
    public List<IncidentRecord> incidentRecords() {
        return insight.incidents.records();
    }

    /** Returns the journal as of the last update. */
    public Journal journal() {
        return state.journal();
    }

    /** Returns the incidents and the ended findings that go with the last diagnosis. */
    public IncidentList incidentList(long presentNanos) {
        return lister.list(
                state.journal(),
                insight.incidents.records(),
                diagnosis,
                request.query().declared(),
                presentNanos);
    }

    /** Returns what had been observed when the checks last ran. */
    public DiagnosisScope scope() {
        if (stop != null) {
            return Diagnosis.STOPPED.scope();
        }
        DiagnosisScope examined = insight.engine.scope();
        boolean isBehind = time.isBehind();
        if (historyShare.isPresent() && state.link().isLive()) {
            return examined.whileLoading(Loading.of(Loading.Part.HISTORY, historyShare.getAsDouble()), isBehind);
        }
        return isBehind ? examined.whileLoading(Loading.of(Loading.Part.EVENTS, time.progress()), true) : examined;
    }

    /** Like {@link #diagnosis}, but runs the checks at once instead of when they are next due. */
    public Diagnosis diagnoseNow(long nowNanos) {
        insight.engine.makeDue();
        return diagnosis(nowNanos);
    }

    /** Returns this analysis' own findings and alarms, as a monitor reports them. The alarms have no charts. */
    public Diagnosis diagnosisWithAlarms(long nowNanos) {
        boolean isJournalRead = state.journal().isReadFrom(state.nodes(), JournalDepth.JOURNAL_DEPTH_RECENT);
        boolean ignoresBuiltIn = request.ignoresBuiltIn(state.journal());
        Diagnosis diagnosis = diagnose(
                () -> insight.handover.diagnosis(scope(), isJournalRead, ignoresBuiltIn, this::asReader, nowNanos),
                nowNanos);
        evaluateAlarms(time.at(nowNanos));
        return stop == null ? ThresholdFindings.add(diagnosis, alarms, Activity.NONE) : Diagnosis.STOPPED;
    }

    /** Returns whether this is an operator's monitor that has yet to take the right to write from a built-in one. */
    public boolean awaitsTakeover() {
        return request.ignoresBuiltIn(state.journal())
                && StoredDiagnosis.of(state.journal())
                        .filter(last -> last.entry().getBuiltIn())
                        .isPresent();
    }

    /** Returns what has been booked for each pattern since this analysis began, in no particular order. */
    public List<PatternTotals> patternTotals(long presentNanos) {
        long nowNanos = time.at(presentNanos);
        List<PatternTotals> totals = new ArrayList<>();
        attempt(() -> totals.addAll(PatternTotals.ofAll(insight.account.patterns(), nowNanos)));
        return totals;
    }

    /**
     * Returns the entries of what is usual that a monitor should write now. Each is returned once. There are none until the
     * journal and the history have been read, because they would replace entries that know more.
     */
    public List<JournalEntry> usualEntries(long presentNanos) {
        Journal journal = state.journal();
        List<JournalEntry> due = new ArrayList<>();
        if (journal.hasClock()
                && journal.isReadFrom(state.nodes(), JournalDepth.JOURNAL_DEPTH_RECENT)
                && !mayLackUsualValues(presentNanos)
                && insight.engine.canJudgeHarm()) {
            attempt(() -> due.addAll(insight.account.usualEntries(journal, time.at(presentNanos), presentNanos)));
        }
        return due;
    }

    /**
     * Returns the entries of the periods' sums that a monitor should write now. Each is returned once. There are none until
     * the journal's own have been read, which they replace, and none while the nodes would not take them.
     */
    public List<JournalEntry> sumsEntries() {
        Journal journal = state.journal();
        List<JournalEntry> due = new ArrayList<>();
        if (request.isJudgeOf(journal) && journal.isReadFrom(state.nodes(), JournalDepth.JOURNAL_DEPTH_CONCLUSIONS)) {
            int leaderSlot = state.tenure().map(Tenure::slot).orElse(0);
            attempt(() -> due.addAll(insight.account.sumsEntries(journal, leaderSlot)));
        }
        return due;
    }

    /** The nodes that answer may have begun a new journal, while one that is still away has the old one. */
    private boolean mayLackUsualValues(long presentNanos) {
        writerSinceNanos = Math.min(writerSinceNanos, presentNanos);
        return state.journal().of(JournalEntry.KindCase.USUAL).isEmpty()
                && presentNanos - writerSinceNanos < AWAIT_NODES_NANOS
                && !state.nodes().all().stream().allMatch(NodeState::isLive);
    }

    /** Returns the hosts that have been granted a key since this analysis began. */
    public Set<String> grantedHosts() {
        return insight.account.hosts().granted();
    }

    /** Returns how many events were missed since the first event that was seen. */
    public long missedEvents() {
        return insight.tracker.missedEvents();
    }

    /** Refreshes the results, and returns what a command reports of them. */
    public Assessment assess(long nowNanos) {
        refreshFully(nowNanos);
        return new Assessment(
                snapshot.diagnosisWith(alarms),
                snapshot.patterns(),
                snapshot.clients(),
                snapshot.isAwaited() ? Set.of() : snapshot.missing(),
                moment(nowNanos));
    }

    /** Returns the statistics and findings of the last refresh. */
    public InsightSnapshot insight() {
        return snapshot;
    }

    /** Returns the alarms of the last evaluation. */
    public AlarmsSnapshot alarms() {
        return alarms;
    }

    /** Returns the waiters for this key in queue order, as far as they are known from events. */
    public List<ObservedWaiter> queueOf(Key key) {
        if (stop != null) {
            return List.of();
        }
        return insight.tracker.queues().at(key).stream().map(Wait::asObserved).toList();
    }

    /**
     * Sets which share of the server's history has been read, from 0 to 1, or that none is being read. Until it is complete,
     * this analysis reports nothing that depends on what is usual.
     */
    public void setLoadingHistory(OptionalDouble share) {
        historyShare = share;
        monitor.setLoadingHistory(share.isPresent());
    }

    void numberAlarmsAfter(Analysis replaced) {
        monitor.numberAfter(replaced.monitor);
        insight.incidents.keepIdsOf(replaced.insight.incidents);
    }
}
