package io.ticketing.app.operations.analysis;

import static io.ticketing.app.operations.state.ClusterObservations.follows;
import static io.ticketing.app.operations.state.ClusterObservations.leads;
import static io.ticketing.app.operations.state.ClusterObservations.lost;
import static io.ticketing.app.operations.state.ClusterObservations.observer;
import static io.ticketing.app.operations.state.ClusterObservations.statisticsSignal;
import static io.ticketing.app.operations.state.ClusterObservations.welcome;
import static io.ticketing.app.operations.testing.Observed.SECOND;
import static io.ticketing.app.operations.testing.Observed.held;
import static io.ticketing.app.operations.testing.Observed.waiter;
import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.ticketing.app.operations.analysis.alarms.Threshold;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.series.Series;
import io.ticketing.app.operations.analysis.statistics.activity.Activity;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.BrokenState;
import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.ClusterObservations;
import io.ticketing.app.operations.state.Store;
import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Watches a cluster whose leader's events arrive more slowly than they happen. */
class LateEventsTest {
    private final Target cluster = ClusterObservations.cluster();
    private final AnalysisRequest request =
            new AnalysisRequest(InsightQuery.DEFAULT, List.of(new Threshold.NodeDown()));
    private final Analysis analysis = new Analysis(request, _ -> 0);
    private final Store store = Store.onCallingThread(this::nowNanos);
    private long nowNanos = 1_000 * SECOND;
    private final EventScript script = new EventScript(nowNanos);
    private long diedNanos = Long.MAX_VALUE;

    private long nowNanos() {
        return nowNanos;
    }

    @ParameterizedTest
    @ValueSource(longs = {SECOND / 2, SECOND / 1_000})
    void aNodeThatDiesIsReportedOnTimeAndWithItsRealTimes(long eventNanosPerSecond) {
        connect();
        pass(10, SECOND);
        pass(40, eventNanosPerSecond);

        diedNanos = nowNanos;
        tell(2, lost(2, nowNanos));
        pass(2, eventNanosPerSecond);
        assertThat(analysis.diagnoseNow(nowNanos).active()).isEmpty();
        assertThat(analysis.alarms().current()).isEmpty();

        pass(10, eventNanosPerSecond);
        Diagnosis diagnosis = analysis.diagnosis(nowNanos);
        assertThat(diagnosis.scope().isCatchingUp()).isTrue();
        assertThat(diagnosis.activeAndEnded()).singleElement().satisfies(finding -> {
            assertThat(finding.kind()).isEqualTo(FindingKind.NODE_DOWN);
            assertThat(finding.sinceNanos()).isEqualTo(diedNanos);
            assertThat(finding.evidence().get("awaySeconds").doubleValue()).isCloseTo(10, within(2.5));
        });
        assertThat(analysis.alarms().current())
                .extracting(alarm -> alarm.start().nowNanos())
                .containsExactly(diedNanos + 3 * SECOND);

        request.watch(List.of());
        analysis.refresh(nowNanos);
        assertThat(analysis.alarms().ended())
                .extracting(alarm -> alarm.end().orElseThrow().nowNanos())
                .containsExactly(nowNanos);
    }

    @ParameterizedTest
    @CsvSource({"4", "40"})
    void requestsThatWaitedBeforeTheOldestEventCountInTheWholeChart(int waiters) {
        long queuedNanos = nowNanos - 120 * SECOND;
        script.after(-30 * SECOND);
        connect(held("job", 1, queuedNanos + 30 * SECOND, nCopies(waiters, waiter(2, queuedNanos))));
        for (int second = 0; second < 30; second++) {
            script.after(SECOND).notCurrent(1, 1, "k");
        }
        pass(12, SECOND);

        Activity charts = analysis.insight().activity();
        assertThat(observed(charts.waiting())).hasSize(8).containsOnly((double) waiters);
        assertThat(observed(charts.waitSeconds())).allMatch(seconds -> seconds > 90);
    }

    @Test
    void anAnalysisThatBeginsAfreshAfterAnErrorKeepsThePresentKeysUntilTheEventsReachThem() {
        connect();
        pass(10, SECOND);
        pass(20, SECOND / 1_000);
        ReportedKey job = held("job", 1, nowNanos + 30 * SECOND, List.of(waiter(2, nowNanos)));
        tell(0, new Signal.Delta(List.of(job), List.of(), 1, 0, nowNanos));

        stopAnalysis();
        pass(10, SECOND / 1_000);
        assertThat(analysis.scope().isCatchingUp()).isTrue();
        assertThat(analysis.insight().blockers().worst()).isEmpty();

        script.after(nowNanos - script.now);
        pass(3, SECOND);
        assertThat(analysis.insight().blockers().worst()).hasSize(1);
    }

    @Test
    void waitsAndHoldsAreUnknownBeforeEventsThatWereMissedAheadOfTheFirstKeys() {
        connect(crowdedJob());
        script.after(-20 * SECOND).notCurrent(1, 1, "k").after(10 * SECOND).notCurrent(1, 1, "k");
        tell(0, new Signal.Events(script.take(), 0));
        tell(0, new Signal.Events(script.after(5 * SECOND).notCurrent(1, 1, "k").take(), 99));
        script.after(5 * SECOND);
        pass(7, SECOND);

        Activity charts = analysis.insight().activity();
        assertThat(observed(charts.grants())).containsExactly(0.0, 0.0, Double.NaN, 0.0, 0.0);
        assertThat(observed(charts.waiting())).containsExactly(40.0, 40.0);
        assertThat(observed(charts.held())).containsExactly(1.0, 1.0);
        assertThat(observed(charts.waitSeconds())).containsExactly(120.0, 125.0);
    }

    @Test
    void aFewMissedEventsInEverySecondLeaveTheChartsKnown() {
        connect();
        pass(5, SECOND);
        for (int second = 0; second < 12; second++) {
            tell(
                    0,
                    new Signal.Events(
                            script.after(SECOND * 8 / 10).notCurrent(1, 1, "k").take(), 0));
            nowNanos += SECOND;
            tell(
                    0,
                    new Signal.Events(
                            script.after(SECOND * 2 / 10).notCurrent(1, 1, "k").take(), 1));
            report();
            analysis.refresh(nowNanos);
        }

        assertThat(observed(analysis.insight().activity().waiting())).containsExactly(0.0, 0.0, 0.0);
    }

    @Test
    void aShortHoldThatOnlyTheEventsShowDoesNotShiftTheEarlierNumbersOfHeldKeys() {
        script.after(-30 * SECOND).notCurrent(1, 1, "k");
        script.after(12 * SECOND).released(MatrixRow.R2, 3, 2, 60_000, "other");
        script.after(18 * SECOND).granted(4, 3, "brief");
        connect(held("job", 1, nowNanos - 90 * SECOND));
        pass(1, SECOND);

        assertThat(observed(analysis.insight().activity().held())).containsExactly(2.0, 2.0, 1.0, 1.0, 1.0, 1.0);
    }

    @Test
    void theKeysThatWereHeldDuringASilenceAreCountedFromItsEvents() {
        connect();
        pass(10, SECOND);
        long leaseEndsNanos = nowNanos + 36 * SECOND;
        script.after(6 * SECOND).granted(1, 1, "job").after(14 * SECOND);
        staySilent(20);
        tell(0, new Signal.Heard());
        tell(0, new Signal.Delta(List.of(held("job", 1, leaseEndsNanos)), List.of(), 1, 0, nowNanos));
        pass(2, SECOND);

        assertThat(observed(analysis.insight().activity().held())).containsExactly(0.0, 0.0, 0.0, 1.0, 1.0, 1.0);
    }

    @Test
    void keysThatAreOlderThanTheEventsProlongNoWait() {
        connect(crowdedJob());
        pass(10, SECOND);
        staySilent(20);
        tell(0, new Signal.Heard());
        tell(0, new Signal.Delta(List.of(), List.of(Key.of("job")), 0, 0, nowNanos));
        script.after(5 * SECOND);
        for (int waiter = 0; waiter < 40; waiter++) {
            script.dropped(2, 135_000, "job");
        }
        pass(12, SECOND);
        script.after(nowNanos - script.now);
        pass(2, SECOND);

        assertThat(observed(analysis.insight().activity().waiting()).stream().map(Math::round))
                .containsExactly(40L, 40L, 40L, 0L, 0L, 0L, 0L, 0L);
    }

    @Test
    void anAnalysisThatBeginsAfreshDuringASilenceKnowsNothingOfIt() {
        connect(crowdedJob());
        pass(10, SECOND);
        stopAnalysis();
        staySilent(20);

        assertThat(analysis.scope().hasStopped()).isFalse();
        assertThat(observed(analysis.insight().activity().waiting())).isEmpty();
    }

    @Test
    void anAnalysisThatBeginsAfreshAfterASilenceAwaitsItsEvents() {
        connect(crowdedJob());
        pass(10, SECOND);
        staySilent(20);
        stopAnalysis();
        tell(0, new Signal.Heard());
        pass(8, SECOND / 1_000);

        assertThat(analysis.insight().isAwaited()).isTrue();
    }

    /** Returns a key for which too many requests to be standbys have waited for two minutes. */
    private ReportedKey crowdedJob() {
        long queuedNanos = nowNanos - 120 * SECOND;
        return held("job", 1, queuedNanos + 30 * SECOND, nCopies(40, waiter(2, queuedNanos)));
    }

    private void stopAnalysis() {
        analysis.onFailure((_, _) -> {});
        analysis.accept(BrokenState.fromTheStart(store.state()), Changes.NONE, nowNanos);
    }

    private void staySilent(int seconds) {
        tell(0, new Signal.Silent(nowNanos));
        for (int second = 0; second < seconds; second++) {
            nowNanos += SECOND;
            analysis.refresh(nowNanos);
        }
    }

    private List<Double> observed(Series chart) {
        List<Double> values = chart.completeAt(nowNanos).values();
        return values.subList(chart.unobservedAtStart(), values.size());
    }

    private void connect(ReportedKey... keys) {
        var _ = store.listen((state, changes) -> analysis.accept(state, changes, nowNanos));
        store.dispatch(new Action.TargetChosen(cluster, false));
        nowNanos += SECOND / 1_000;
        for (int slot = 0; slot < 3; slot++) {
            tell(
                    slot,
                    new Signal.Connected(
                            observer(slot),
                            welcome(slot).toBuilder().setHeartbeatMillis(1_000).build()));
        }
        report();
        tell(0, new Signal.Snapshot(List.of(keys), keys.length, nowNanos));
    }

    private void pass(int seconds, long eventNanosPerSecond) {
        for (int second = 0; second < seconds; second++) {
            nowNanos += SECOND;
            script.after(eventNanosPerSecond).notCurrent(1, 1, "k");
            tell(0, new Signal.Events(script.take(), 0));
            report();
            analysis.refresh(nowNanos);
        }
    }

    private void report() {
        NodeFigures.Builder leader = leads(0, 4, 9).setLeaderClaimMillis(nowNanos / 1_000_000);
        if (nowNanos < diedNanos) {
            tell(2, statisticsSignal(follows(0, 4, 9), nowNanos));
        } else {
            leader.getFollowersBuilder(1).setSinceContactMillis((nowNanos - diedNanos) / 1_000_000);
        }
        tell(1, statisticsSignal(follows(0, 4, 9), nowNanos));
        tell(0, statisticsSignal(leader, nowNanos));
    }

    private void tell(int slot, Signal signal) {
        store.dispatch(new Action.Observed(cluster, observer(slot), signal));
    }
}
