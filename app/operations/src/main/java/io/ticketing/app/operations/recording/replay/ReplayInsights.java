package io.ticketing.app.operations.recording.replay;

import io.ticketing.app.operations.analysis.Insight;
import io.ticketing.app.operations.analysis.InsightFeed;
import io.ticketing.app.operations.analysis.InsightQuery;
import io.ticketing.app.operations.analysis.InsightSnapshot;
import io.ticketing.app.operations.analysis.alarms.AlarmFeed;
import io.ticketing.app.operations.analysis.alarms.AlarmsSnapshot;
import io.ticketing.app.operations.analysis.alarms.ClockReading;
import io.ticketing.app.operations.analysis.alarms.Threshold;
import io.ticketing.app.operations.analysis.alarms.ThresholdMonitor;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.observer.ObservedWaiter;
import io.ticketing.protocol.Key;
import java.time.Instant;
import java.util.List;
import java.util.function.LongUnaryOperator;

/**
 * Computes statistics, timelines, detected problems and alarms from the state updates of a recording. The replaying
 * thread does this work using the recording's clock, so no update is skipped at any speed. Any thread may read the
 * results.
 */
public final class ReplayInsights {
    private static final long EVALUATE_EVERY_NANOS = 1_000_000_000L;

    private final Insight insight = new Insight();
    private final ReplayQueries queries;
    private final LongUnaryOperator wallMillis;
    private ThresholdMonitor monitor = new ThresholdMonitor(_ -> true);
    private long evaluatedNanos;
    private volatile InsightSnapshot snapshot = InsightSnapshot.NONE;
    private volatile AlarmsSnapshot alarms = AlarmsSnapshot.NONE;

    /**
     * Creates empty statistics.
     *
     * @param wallMillis converts a monotonic instant to wall-clock time
     */
    ReplayInsights(ReplayQueries queries, LongUnaryOperator wallMillis) {
        this.queries = queries;
        this.wallMillis = wallMillis;
    }

    /** Creates empty statistics that use this machine's clocks, for replaying a server's history up to the present. */
    public static ReplayInsights ofPresent(InsightQuery query, List<Threshold> thresholds) {
        Instant origin = Instant.now().minusNanos(System.nanoTime());
        return of(query, thresholds, nanos -> origin.plusNanos(nanos).toEpochMilli());
    }

    static ReplayInsights of(InsightQuery query, List<Threshold> thresholds, LongUnaryOperator wallMillis) {
        ReplayQueries queries = new ReplayQueries();
        queries.query(_ -> query);
        queries.watch(thresholds);
        return new ReplayInsights(queries, wallMillis);
    }

    /**
     * Replaces the live statistics and alarms with those that were computed here. Call this method on the thread that
     * updates the live state, and do not use this object afterwards.
     */
    public void handOver(InsightFeed insightFeed, AlarmFeed alarmFeed) {
        insightFeed.continueWith(insight);
        alarmFeed.continueWith(monitor);
    }

    /**
     * Processes one state update at this instant. An update that discards all known keys and events also resets the
     * alarms.
     */
    public void accept(ConsoleState state, Changes changes, long nowNanos) {
        if (changes.newServer() && changes.replaceAll()) {
            evaluatedNanos = nowNanos;
            monitor = new ThresholdMonitor(_ -> true);
            monitor.watch(queries.thresholds(), moment(nowNanos));
        }
        insight.usePrefixes(queries.query().prefixes());
        insight.accept(state, changes, nowNanos);
        monitor.accept(state, changes, nowNanos);
        if (nowNanos - evaluatedNanos >= EVALUATE_EVERY_NANOS) {
            evaluateAlarms(nowNanos);
        }
    }

    /**
     * Advances the time, and returns the detected problems without the alarms of the user's thresholds. This costs far
     * less than {@link #assess}.
     */
    public Diagnosis diagnosis(long nowNanos) {
        return insight.diagnosis(nowNanos);
    }

    /**
     * Returns the detected problems, the alarms and the statistics of the key patterns at this instant, which must not
     * be before the last update.
     */
    public Assessment assess(long nowNanos) {
        refresh(nowNanos);
        return new Assessment(
                snapshot.diagnosisWith(alarms),
                snapshot.patterns(),
                new ClockMapping(nowNanos, wallMillis.applyAsLong(nowNanos)));
    }

    /** Recomputes the statistics and alarms for the current query and thresholds. */
    void refresh(long nowNanos) {
        snapshot = insight.snapshot(queries.query(), nowNanos);
        monitor.watch(queries.thresholds(), moment(evaluatedNanos));
        evaluateAlarms(nowNanos);
    }

    private void evaluateAlarms(long nowNanos) {
        evaluatedNanos = nowNanos;
        monitor.evaluate(moment(nowNanos));
        alarms = monitor.snapshot();
    }

    private ClockReading moment(long nanos) {
        return new ClockReading(nanos, wallMillis.applyAsLong(nanos));
    }

    InsightSnapshot insight() {
        return snapshot;
    }

    AlarmsSnapshot alarms() {
        return alarms;
    }

    List<ObservedWaiter> queueOf(Key key) {
        return insight.queueOf(key);
    }
}
