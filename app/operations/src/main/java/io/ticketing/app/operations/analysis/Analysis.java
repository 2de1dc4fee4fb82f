package io.ticketing.app.operations.analysis;

import io.ticketing.app.operations.analysis.alarms.Alarm;
import io.ticketing.app.operations.analysis.alarms.AlarmsSnapshot;
import io.ticketing.app.operations.analysis.alarms.ClockReading;
import io.ticketing.app.operations.analysis.alarms.Threshold;
import io.ticketing.app.operations.analysis.alarms.ThresholdMonitor;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.locks.InsightLimits;
import io.ticketing.app.operations.analysis.nodes.NodeAbsences;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.observer.ObservedWaiter;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;

/**
 * The pipeline from the updates of a store to statistics, findings and alarms. A live server, its history and a
 * recording all pass through this class, in the window and in commands, so they give the same results.
 *
 * <p>It has no clock or thread of its own: the caller passes instants of the store's monotonic clock. Any thread may
 * call {@link #insight} and {@link #alarms}, and one thread at a time may call the other methods.
 */
public final class Analysis {
    private static final long EVALUATE_EVERY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final NodeAbsences absences = new NodeAbsences();
    private final AnalysisRequest request;
    private final LongUnaryOperator wallMillis;
    private final Optional<Insight> insight;
    private final ThresholdMonitor monitor;
    private Consumer<Alarm> alarmListener = _ -> {};
    private List<Threshold> watched = List.of();
    private Nodes nodes = Nodes.NONE;
    private long evaluatedNanos;
    private boolean areAlarmsSuspended;
    private volatile InsightSnapshot snapshot = InsightSnapshot.NONE;
    private volatile AlarmsSnapshot alarms = AlarmsSnapshot.NONE;

    /**
     * Creates an analysis that has seen nothing yet.
     *
     * @param wallMillis converts a monotonic instant to milliseconds since 1970
     */
    public Analysis(AnalysisRequest request, LongUnaryOperator wallMillis) {
        this(request, wallMillis, Optional.of(InsightLimits.DEFAULT), _ -> true);
    }

    Analysis(
            AnalysisRequest request,
            LongUnaryOperator wallMillis,
            Optional<InsightLimits> statistics,
            Predicate<Key> alarmKeys) {
        this.request = request;
        this.wallMillis = wallMillis;
        this.insight = statistics.map(limits -> new Insight(limits, absences));
        this.monitor = new ThresholdMonitor(alarmKeys, absences, insight.map(stage -> stage::patterns));
    }

    /** Creates an analysis that raises alarms for the selected keys, and saves the cost of statistics and findings. It takes every threshold literally, so it suits only thresholds that the user chose. */
    public static Analysis ofAlarms(AnalysisRequest request, LongUnaryOperator wallMillis, Predicate<Key> keys) {
        return new Analysis(request, wallMillis, Optional.empty(), keys);
    }

    /** Converts an instant of {@link System#nanoTime} to milliseconds since 1970. */
    public static long systemWallMillis(long nanos) {
        return new ClockMapping(System.nanoTime(), System.currentTimeMillis()).wallMillisAt(nanos);
    }

    /** Sets the listener that is told of each alarm when it starts and when it ends. */
    public void onAlarm(Consumer<Alarm> listener) {
        alarmListener = listener;
    }

    /** Applies one update of the store. An update that discards all keys and events starts the analysis afresh. */
    public void accept(ConsoleState state, Changes observed, long nowNanos) {
        Changes changes = TestTraffic.removeFrom(observed);
        if (changes.newServer() && changes.replaceAll()) {
            absences.update(Nodes.NONE, nowNanos);
            evaluatedNanos = nowNanos;
        }
        nodes = state.nodes();
        advance(nowNanos);
        insight.ifPresent(stage -> {
            stage.declare(request.query().declared());
            stage.accept(state, changes, nowNanos);
        });
        monitor.accept(state, changes, nowNanos);
        if (nowNanos - evaluatedNanos >= EVALUATE_EVERY_NANOS) {
            evaluateAlarms(nowNanos);
        }
    }

    private void advance(long nowNanos) {
        absences.update(nodes, nowNanos);
        if (!watched.equals(request.thresholds())) {
            watched = request.thresholds();
            monitor.watch(watched, moment(nowNanos));
        }
    }

    /** Recomputes {@link #insight} and {@link #alarms} for this instant, which must not be before the last update. */
    public void refresh(long nowNanos) {
        advance(nowNanos);
        insight.ifPresent(stage -> snapshot = stage.snapshot(request.query(), nowNanos));
        evaluateAlarms(nowNanos);
    }

    /** Like {@link #refresh}, but reuses no statistics of the last second. Use it when no later refresh may follow. */
    public void refreshFully(long nowNanos) {
        insight.ifPresent(stage -> stage.discardCountsBefore(nowNanos));
        refresh(nowNanos);
    }

    private void evaluateAlarms(long nowNanos) {
        evaluatedNanos = nowNanos;
        if (!areAlarmsSuspended) {
            monitor.evaluate(moment(nowNanos)).forEach(alarmListener);
        }
        alarms = monitor.snapshot();
    }

    private ClockReading moment(long nanos) {
        return new ClockReading(nanos, wallMillis.applyAsLong(nanos));
    }

    /** Returns the findings without the alarms. This costs far less than {@link #assess}. */
    public Diagnosis diagnosis(long nowNanos) {
        advance(nowNanos);
        return insight.map(stage -> stage.diagnosis(nowNanos)).orElse(Diagnosis.NONE);
    }

    /** Like {@link #diagnosis}, but runs the checks at once instead of when they are next due. */
    public Diagnosis diagnoseNow(long nowNanos) {
        insight.ifPresent(Insight::makeChecksDue);
        return diagnosis(nowNanos);
    }

    /** Refreshes the results, and returns what a command reports of them. */
    public Assessment assess(long nowNanos) {
        refreshFully(nowNanos);
        return new Assessment(
                snapshot.diagnosisWith(alarms),
                snapshot.patterns(),
                snapshot.clients(),
                new ClockMapping(nowNanos, wallMillis.applyAsLong(nowNanos)));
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
        return insight.map(stage -> stage.queueOf(key)).orElse(List.of());
    }

    void setLoadingHistory(boolean isLoading) {
        insight.ifPresent(stage -> stage.setLoadingHistory(isLoading));
    }

    void suspendAlarms(boolean areSuspended) {
        areAlarmsSuspended = areSuspended;
    }

    void numberAlarmsAfter(Analysis replaced) {
        monitor.numberAfter(replaced.monitor);
    }
}
