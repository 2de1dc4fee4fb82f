package io.ticketing.app.replay;

import io.ticketing.app.insight.InsightSnapshot;
import io.ticketing.app.insight.SteppedInsights;
import io.ticketing.app.state.Changes;
import io.ticketing.app.state.ConsoleState;
import io.ticketing.app.threshold.AlarmsSnapshot;
import io.ticketing.app.threshold.SteppedAlarms;
import io.ticketing.observer.ObservedWaiter;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.function.LongUnaryOperator;

/**
 * What follows from all that was told from a moment of a recording on: figures, time lines, who waits for whom, alarms. What was
 * found is safe for any thread, the rest for one at a time.
 */
final class ReplayInsights {
    private final SteppedInsights insights = new SteppedInsights();
    private final SteppedAlarms alarms;
    private final ReplayQueries questions;
    private long begunNanos;

    /**
     * Nothing was told yet.
     *
     * @param wallMillis what the wall clock showed at an instant
     */
    ReplayInsights(ReplayQueries questions, LongUnaryOperator wallMillis) {
        this.questions = questions;
        this.alarms = new SteppedAlarms(wallMillis);
        ask();
    }

    private void ask() {
        insights.look(_ -> questions.look());
        alarms.watch(questions.thresholds());
    }

    /** Takes what a step changed, at this instant. */
    void accept(ConsoleState state, Changes changes, long nowNanos) {
        insights.accept(changes, nowNanos);
        tellLink(state, changes, nowNanos);
        alarms.accept(state, changes, nowNanos);
    }

    /** What a recording begins with is told all at one instant, and the server was heard before: that is no new connection. */
    private void tellLink(ConsoleState state, Changes changes, long nowNanos) {
        if (changes.newServer() && changes.replaceAll()) {
            begunNanos = nowNanos;
        }
        if (nowNanos != begunNanos || state.link().isLive()) {
            insights.link(state.link().isLive(), nowNanos);
        }
    }

    /** Works out what is asked for by now. */
    void refresh(long nowNanos) {
        ask();
        insights.refresh(nowNanos);
        alarms.refresh(nowNanos);
    }

    InsightSnapshot insight() {
        return insights.newest();
    }

    AlarmsSnapshot alarms() {
        return alarms.newest();
    }

    List<ObservedWaiter> queueOf(Key key) {
        return insights.queueOf(key);
    }
}
