package io.ticketing.app.ui.overview;

import static io.ticketing.app.Observed.SECOND;
import static io.ticketing.app.Observed.held;
import static io.ticketing.app.Observed.waiter;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.EventScript;
import io.ticketing.app.drawing.LineChart;
import io.ticketing.app.export.Instants;
import io.ticketing.app.fx.Frame;
import io.ticketing.app.insight.Insight;
import io.ticketing.app.insight.InsightFixture;
import io.ticketing.app.insight.InsightQuery;
import io.ticketing.app.names.NameRow;
import io.ticketing.app.names.NameTable;
import io.ticketing.app.names.Service;
import io.ticketing.app.state.Action;
import io.ticketing.app.state.ClusterObservations;
import io.ticketing.app.state.Store;
import io.ticketing.app.state.Target;
import io.ticketing.app.threshold.Threshold;
import io.ticketing.app.threshold.Thresholds;
import io.ticketing.app.ui.FakeInsights;
import io.ticketing.app.ui.alarms.FakeAlarms;
import io.ticketing.app.words.Formats;
import io.ticketing.observer.ObserverSignal;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OverviewViewModelTest {
    private static final long START = 10_000 * SECOND;
    private static final Target TARGET = Target.at(HostPort.DEFAULT);

    private final EventScript script = new EventScript(START);
    private final Store store = Store.ofCaller(() -> script.now);
    private final InsightFixture insight = new InsightFixture();
    private final FakeInsights insights = new FakeInsights();
    private final FakeAlarms alarms = new FakeAlarms();
    private List<Threshold> thresholds = Thresholds.of("wait>30s");
    private final OverviewViewModel model = new OverviewViewModel(
            insights,
            alarms,
            () -> thresholds,
            () -> new Instants(script.now, script.now / 1_000_000),
            new NameTable(List.of(new NameRow("", "10.0.3.12", new Service("billing", "", "", "")))));

    @BeforeEach
    void connect() {
        store.dispatch(new Action.TargetChosen(TARGET, false));
        say(new ObserverSignal.Connected(
                TARGET.observer(), Welcome.newBuilder().setServerId("one").build()));
        say(new ObserverSignal.Snapshot(List.of(), 0, START));
        insight.keys(START);
    }

    private void say(ObserverSignal signal) {
        store.dispatch(new Action.Observed(TARGET, signal));
    }

    private List<String> sentencesAt(int second) {
        script.now = START + second * SECOND;
        insights.say(insight.at(InsightQuery.FIRST, script.now));
        model.accept(Frame.again(store.state()));
        return model.findings().stream().map(Finding::sentence).toList();
    }

    private static String time(int second) {
        return Formats.clockTime((START + second * SECOND) / 1_000_000);
    }

    private void blockOneClient() {
        insight.keys(START, held("stock", 12, START + 20 * SECOND, List.of(waiter(8, START))));
    }

    @Test
    void aSteadyBlockageIsWrongOnceItOutlastsTheThresholdForWaits() {
        blockOneClient();

        assertThat(sentencesAt(29)).singleElement().asString().startsWith("Nothing is wrong");
        assertThat(sentencesAt(31))
                .containsExactly(
                        "stock is held by billing (10.0.3.12:4000), which has blocked 1 client since " + time(0) + ".");
        thresholds = List.of();
        assertThat(sentencesAt(40)).containsExactly("Nothing is wrong. All has been calm since " + time(31) + ".");
    }

    @Test
    void aMomentOfThePastIsJudgedAgainWhenItsClockArrivesAfterItsFigures() {
        blockOneClient();
        insights.say(insight.at(InsightQuery.FIRST, START + 60 * SECOND));
        model.accept(Frame.again(store.state()));

        script.now = START + 60 * SECOND;
        model.refresh();
        model.refresh();

        assertThat(model.findings()).extracting(Finding::severity).containsExactly(Finding.Severity.WRONG);
    }

    @Test
    void aQueueThatGrowsIsWrongSooner() {
        insight.see(
                script.after(2 * SECOND).queued(1, "stock").queued(21, "stock").queued(22, "stock"));
        insight.keys(
                script.now,
                held(
                        "stock",
                        12,
                        START + 20 * SECOND,
                        List.of(waiter(1, script.now), waiter(21, script.now), waiter(22, script.now))));

        assertThat(sentencesAt(13))
                .singleElement()
                .asString()
                .endsWith("3 requests of 2 clients since " + time(2) + ", and the queue is growing.");
    }

    @Test
    void anAlarmIsSaidUnlessItsBlockerWas() {
        blockOneClient();
        alarms.say(List.of(FakeAlarms.of(1, "stock", START), FakeAlarms.of(2, "seat", START + 7 * SECOND)));

        assertThat(sentencesAt(31))
                .hasSize(2)
                .endsWith("The queue for seat has been too long since " + time(7) + ": up to 11 waiters.");
    }

    @Test
    void calmBeginsWithWhatWasObservedOrAtTheEndOfTheLastAlarm() {
        assertThat(sentencesAt(60)).singleElement().asString().contains(time(5));
        assertThat(sentencesAt(7_200)).singleElement().asString().contains(time(5));
        alarms.say(List.of(), FakeAlarms.ended(FakeAlarms.of(1, "seat", START), START + 90 * SECOND));
        assertThat(sentencesAt(7_210)).singleElement().asString().contains(time(90));
    }

    @Test
    void calmIsNotClaimedBeforeAnythingWasCounted() {
        model.accept(Frame.again(store.state()));

        assertThat(model.findings()).extracting(Finding::severity).containsExactly(Finding.Severity.UNKNOWN);
    }

    @Test
    void aClusterWithoutALeaderIsWrongAndTheNextLeaderIsMarked() {
        Target cluster = ClusterObservations.cluster();
        Insight ofCluster = new Insight();
        store.listen((state, changes) -> ofCluster.accept(state, changes, script.now));
        store.dispatch(new Action.TargetChosen(cluster, false));
        BiConsumer<Integer, ObserverSignal> node = (slot, signal) ->
                store.dispatch(new Action.Observed(cluster, ClusterObservations.observer(slot), signal));
        List.of(0, 1, 2).forEach(slot -> node.accept(slot, ClusterObservations.connected(slot)));
        node.accept(0, ClusterObservations.says(ClusterObservations.leads(0, 1, 1), START));
        node.accept(0, new ObserverSignal.Snapshot(List.of(), 0, START));
        node.accept(1, ClusterObservations.says(ClusterObservations.follows(0, 1, 1), START));
        node.accept(0, ClusterObservations.lost(0, START));

        assertThat(sentencesAt(20))
                .singleElement()
                .asString()
                .startsWith("No node has been seen to lead since " + time(0));

        node.accept(1, ClusterObservations.says(ClusterObservations.leads(1, 2, 1), script.now));
        node.accept(1, new ObserverSignal.Snapshot(List.of(), 0, script.now));
        insights.say(ofCluster.snapshot(InsightQuery.FIRST, script.now));
        model.accept(Frame.again(store.state()));

        assertThat(new ActivityCharts(model.situation()).notes())
                .extracting(ActivityCharts.Note::words)
                .containsExactly("◆ " + time(20) + " n1 became the leader");
    }

    @Test
    void aServerThatIsLostIsNeitherCalmNorBlocked() {
        blockOneClient();
        say(new ObserverSignal.Lost(TARGET.observer(), Problem.verbatim("reset"), START));

        assertThat(sentencesAt(31)).containsExactly("The server cannot be seen: reset");
    }

    @Test
    void chartsWidenToAnHourAndMarkAlarmsWhichLeadToTheirKey() {
        blockOneClient();
        alarms.say(List.of(FakeAlarms.of(1, "stock", START + 50 * SECOND)));
        sentencesAt(100);
        assertThat(new ActivityCharts(model.situation()).legend()).startsWith("The last 2 minutes");

        sentencesAt(3_000);
        ActivityCharts charts = new ActivityCharts(model.situation());
        LineChart waiting = charts.chart(ActivityCharts.Metric.WAITING);

        assertThat(waiting.untilMillis() - waiting.fromMillis()).isEqualTo(3_600_000);
        assertThat(waiting.valueAt(waiting.untilMillis())).isEqualTo(1);
        long marked = waiting.markers().getFirst().wallMillis();
        assertThat(charts.nanosAt(marked)).isEqualTo(START + 50 * SECOND);
        assertThat(charts.noteNear(marked + 9_000).flatMap(ActivityCharts.Note::key))
                .contains(Key.of("stock"));
        assertThat(charts.noteNear(waiting.untilMillis())).isEmpty();
    }
}
