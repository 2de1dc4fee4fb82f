package io.ticketing.app.console.views.overview;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static io.ticketing.app.operations.testing.Observed.held;
import static io.ticketing.app.operations.testing.Observed.waiter;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.testing.FakeInsights;
import io.ticketing.app.console.views.cluster.drills.InjectedFaults;
import io.ticketing.app.console.views.overview.alarms.FakeAlarms;
import io.ticketing.app.console.views.overview.answers.Mutes;
import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.PlacedFault;
import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.analysis.ClientFacts;
import io.ticketing.app.operations.analysis.InsightSnapshot;
import io.ticketing.app.operations.analysis.KeyFacts;
import io.ticketing.app.operations.analysis.account.ServiceLevel;
import io.ticketing.app.operations.analysis.alarms.AlarmsSnapshot;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.DiagnosisScope;
import io.ticketing.app.operations.analysis.findings.EvidenceChart;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.Loading;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.analysis.incidents.Past;
import io.ticketing.app.operations.analysis.incidents.PastGroup;
import io.ticketing.app.operations.analysis.incidents.WatchedTime;
import io.ticketing.app.operations.analysis.series.Series;
import io.ticketing.app.operations.analysis.statistics.activity.Activity;
import io.ticketing.app.operations.analysis.statistics.activity.Marker;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.drawing.LineChart;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.settings.names.DeclaredKeys;
import io.ticketing.app.operations.settings.names.Expectation;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.app.operations.settings.names.NameRow;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.ClusterObservations;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.state.Store;
import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OverviewViewModelTest {
    private static final long START = 10_000 * SECOND;
    private static final Target TARGET = Target.at(HostPort.DEFAULT);

    private final EventScript script = new EventScript(START);
    private final Store store = Store.onCallingThread(() -> script.now);
    private final AnalysisRequest request = new AnalysisRequest();
    private final Analysis analysis = new Analysis(request, _ -> 0);
    private final FakeInsights insights = new FakeInsights();
    private final FakeAlarms alarms = new FakeAlarms();
    private InjectedFaults faults = InjectedFaults.NONE;
    private final OverviewViewModel model = new OverviewViewModel(
            insights,
            alarms,
            () -> faults,
            () -> new ClockMapping(script.now, script.now / 1_000_000),
            new NameTable(List.of(new NameRow("", "10.0.3.12", new Service("billing", "", "", "")))));

    @BeforeEach
    void connect() {
        store.listen((state, changes) -> analysis.accept(state, changes, script.now));
        store.dispatch(new Action.TargetChosen(TARGET, false));
        send(new Signal.Connected(
                TARGET.observer(), Welcome.newBuilder().setServerId("one").build()));
        send(new Signal.Snapshot(List.of(), 0, START));
    }

    private void send(Signal signal) {
        store.dispatch(new Action.Observed(TARGET, signal));
    }

    private Verdict verdictAt(int second) {
        script.now = START + second * SECOND;
        analysis.refresh(script.now);
        insights.setSnapshot(analysis.insight());
        model.accept(Frame.unchanged(store.state()));
        return Verdict.of(model.situation());
    }

    private static String time(int second) {
        return Formats.clockTime((START + second * SECOND) / 1_000_000);
    }

    /** Returns the overview's snapshot of a connected server with the given diagnosis and chart markers. */
    private OverviewSnapshot situation(Diagnosis diagnosis, Marker... markers) {
        InsightSnapshot none = InsightSnapshot.NONE;
        Activity activity =
                new Activity(Series.NONE, Series.NONE, Series.NONE, Series.NONE, Series.NONE, List.of(markers));
        InsightSnapshot snapshot = new InsightSnapshot(
                0,
                0,
                0,
                OptionalLong.empty(),
                OptionalLong.empty(),
                none.query(),
                none.rows(),
                0,
                0,
                none.leftOut(),
                none.graph(),
                none.fairness(),
                none.timeline(),
                none.blockers(),
                activity,
                none.heatMap(),
                none.queue(),
                none.patterns(),
                List.of(),
                KeyFacts.NONE,
                ClientFacts.NONE,
                Map.of(),
                diagnosis,
                none.list(),
                none.missing());
        return new OverviewSnapshot(
                store.state(),
                snapshot,
                AlarmsSnapshot.NONE,
                diagnosis,
                Mutes.NONE,
                Optional.empty(),
                InjectedFaults.NONE,
                new ClockMapping(START, START / 1_000_000),
                NameTable.EMPTY);
    }

    private static Diagnosis diagnosis(DiagnosisScope.ObservationState state, boolean isLoading, Finding... standing) {
        return new Diagnosis(
                List.of(standing),
                List.of(),
                0,
                new DiagnosisScope(
                        state,
                        START - 60 * SECOND,
                        START,
                        0,
                        7,
                        Optional.of(new Loading(Loading.Part.HISTORY, 40)).filter(_ -> isLoading),
                        OptionalLong.empty(),
                        ServiceLevel.NONE,
                        DiagnosisScope.BlindSpots.NONE,
                        DiagnosisScope.Failures.NONE));
    }

    @Test
    void aCalmVerdictStatesWhatWasExamined() {
        Verdict verdict = Verdict.of(situation(diagnosis(DiagnosisScope.ObservationState.LIVE, false)));

        assertThat(verdict.level()).isEqualTo(Verdict.VerdictLevel.CALM);
        assertThat(verdict.scope()).contains(time(-60), "7 events");
    }

    @Test
    void calmIsNotClaimedWhileUnobservedOrWhileTheHistoryIsLoading() {
        assertThat(List.of(
                        diagnosis(DiagnosisScope.ObservationState.NOT_YET, false),
                        diagnosis(DiagnosisScope.ObservationState.INTERRUPTED, false),
                        diagnosis(DiagnosisScope.ObservationState.LIVE, true)))
                .extracting(diagnosis -> Verdict.of(situation(diagnosis)).level())
                .containsOnly(Verdict.VerdictLevel.UNKNOWN);
    }

    @Test
    void calmIsNotClaimedWhileAFaultOrADrillOfThisConsoleIsInForce() {
        assertThat(verdictAt(0).level()).as("before any time was observed").isEqualTo(Verdict.VerdictLevel.UNKNOWN);
        assertThat(verdictAt(1).level()).isEqualTo(Verdict.VerdictLevel.CALM);

        faults = new InjectedFaults(false, true, List.of(PlacedFault.of(Fault.CUT_CLIENTS, 1)));
        assertThat(verdictAt(1).level()).isEqualTo(Verdict.VerdictLevel.WARNING);
        assertThat(verdictAt(1).fault()).contains("Isolate from clients (n1)");

        faults = new InjectedFaults(true, false, List.of());
        assertThat(verdictAt(1).headline()).isEqualTo("A drill is running");

        faults = new InjectedFaults(false, true, List.of());
        assertThat(verdictAt(1).level()).isEqualTo(Verdict.VerdictLevel.CALM);
    }

    @Test
    void aServerThatWasJustLostIsNotCalmEvenBeforeTheDiagnosisIsUpdated() {
        send(new Signal.Lost(TARGET.observer(), Problem.verbatim("reset"), START));

        Verdict verdict = Verdict.of(situation(diagnosis(DiagnosisScope.ObservationState.LIVE, false)));

        assertThat(verdict.level()).isEqualTo(Verdict.VerdictLevel.UNKNOWN);
        assertThat(verdict.scope()).contains("reset");
    }

    @Test
    void theWorstFindingIsTheHeadlineAndFindingsAreMarkedAsLastSeenWhileTheKeysAreNotSeen() {
        Finding hot = TestFindings.warning(2, "b");
        OverviewSnapshot live =
                situation(diagnosis(DiagnosisScope.ObservationState.LIVE, false, TestFindings.critical(1, "a"), hot));

        assertThat(Verdict.of(live).headline()).isEqualTo(live.formatter().lead(TestFindings.critical(1, "a")));
        assertThat(live.when(hot)).doesNotContain("last seen");
        assertThat(situation(diagnosis(DiagnosisScope.ObservationState.INTERRUPTED, false, hot))
                        .when(hot))
                .endsWith("last confirmed at " + time(0));
    }

    @Test
    void theLegendDistinguishesRestartsAndReleasesFromOtherHostsFromForceReleases() {
        ActivityCharts charts = new ActivityCharts(situation(
                diagnosis(DiagnosisScope.ObservationState.LIVE, false),
                new Marker.Restart(START - 9 * SECOND, false),
                new Marker.ForcedRelease(START - SECOND, Key.of("stock"), 1, "10.0.9.9:5000", false)));

        assertThat(charts.legend().replace('\u00a0', ' '))
                .contains("↑ restart", "• release by another client")
                .doesNotContain("force");
        assertThat(charts.notes())
                .extracting(ActivityCharts.Note::description)
                .hasSize(2)
                .noneMatch(words -> words.contains("force"));
    }

    @Test
    void theEvidenceChartStartsAtTheFirstDataAndShowsHoldsAsBarsAgainstTheLease() {
        List<Double> holds = new ArrayList<>(Collections.nCopies(40, Double.NaN));
        holds.addAll(Collections.nCopies(20, 8.0));
        EvidenceChart evidence = new EvidenceChart(
                EvidenceChart.Metric.HOLD_SECONDS,
                new Series(START - 300 * SECOND, 5 * SECOND, holds),
                OptionalDouble.of(5));
        Finding finding = TestFindings.of(1, "a", Severity.CRITICAL, OptionalLong.empty(), Optional.of(evidence));

        LineChart chart = FindingChart.of(finding, situation(diagnosis(DiagnosisScope.ObservationState.LIVE, false)))
                .orElseThrow()
                .chart();

        assertThat(chart.untilMillis() - chart.fromMillis()).isEqualTo(100_000);
        assertThat(chart.style().barMillis()).isEqualTo(5_000);
        assertThat(chart.style().reference()).map(LineChart.Reference::value).contains(5.0);
    }

    @Test
    void theScreenSaysOnceThatTheHistoryIsLoadingAndTheDetailsAddTheProgress() {
        OverviewSnapshot loading = situation(diagnosis(DiagnosisScope.ObservationState.LIVE, true));
        OverviewSnapshot late = situation(diagnosis(DiagnosisScope.ObservationState.INTERRUPTED, true));

        assertThat(Verdict.brief(loading))
                .isEqualTo(new Verdict(Verdict.VerdictLevel.UNKNOWN, "Loading the server's history…", "", ""));
        assertThat(Verdict.brief(late).scope())
                .startsWith("The events are known up to")
                .doesNotContain("history");
        assertThat(new ActivityCharts(loading).placeholder()).contains("No data yet");
        assertThat(Verdict.coarse(loading).scope()).contains("history has loaded (40");
        assertThat(Verdict.onWall(loading).scope()).contains("(40");
    }

    @Test
    void chartsWithoutALineSayWhy() {
        verdictAt(2);
        assertThat(new ActivityCharts(model.situation()).placeholder()).contains("No data yet");
        verdictAt(7);
        assertThat(new ActivityCharts(model.situation()).placeholder()).isEmpty();
    }

    @Test
    void chartsChangeOncePerPoint() {
        // So many requests are no standbys, so their longest wait rises with each point.
        send(new Signal.Snapshot(
                List.of(held("seat", 12, START, Collections.nCopies(40, waiter(8, START)))), 0, START));
        verdictAt(100);
        ActivityCharts drawn = new ActivityCharts(model.situation());

        verdictAt(104);
        assertThat(new ActivityCharts(model.situation()).looksLike(drawn)).isTrue();
        verdictAt(105);
        assertThat(new ActivityCharts(model.situation()).looksLike(drawn)).isFalse();
    }

    @Test
    void chartsThatOnlyScrollAreDrawnOnceAMinute() {
        verdictAt(100);
        ActivityCharts drawn = new ActivityCharts(model.situation());

        verdictAt(159);
        assertThat(new ActivityCharts(model.situation()).looksLike(drawn)).isTrue();
        verdictAt(160);
        assertThat(new ActivityCharts(model.situation()).looksLike(drawn)).isFalse();
    }

    @Test
    void aCalmHeadlineIsOneSentenceWithItsPeriod() {
        verdictAt(150);

        Verdict verdict = Verdict.brief(model.situation());

        assertThat(verdict.headline()).matches("No problems found in the last 3.min");
        assertThat(verdict.scope()).isEmpty();
    }

    @Test
    void theHeadlineOfASilentServerChangesOnceAMinute() {
        verdictAt(150);
        Verdict first = Verdict.coarse(model.situation());

        verdictAt(209);
        assertThat(Verdict.coarse(model.situation())).isEqualTo(first);
        verdictAt(211);
        assertThat(Verdict.coarse(model.situation()).scope()).contains("the last 4 min");
    }

    @Test
    void aMomentInHistoryGetsItsClockEvenIfTheClockArrivesAfterTheStatistics() {
        analysis.refresh(START + 60 * SECOND);
        insights.setSnapshot(analysis.insight());
        model.accept(Frame.unchanged(store.state()));

        script.now = START + 60 * SECOND;
        model.refresh();
        model.refresh();

        assertThat(model.situation().now().nowNanos()).isEqualTo(script.now);
    }

    @Test
    void chartsSpanOnlyTheTimeWithDataAndMarkFindingsWhichLeadToTheirKey() {
        request.query(query ->
                query.withDeclared(new DeclaredKeys(List.of(), Map.of("seat", Expectation.of(KeyUse.MUTEX)))));
        send(new Signal.Snapshot(List.of(held("seat", 12, START + 20 * SECOND, List.of(waiter(8, START)))), 0, START));
        alarms.setAlarms(List.of(FakeAlarms.of(1, "stock", START + 50 * SECOND)));
        verdictAt(100);
        assertThat(new ActivityCharts(model.situation()).legend()).startsWith("Last 2 min");

        verdictAt(3_000);
        ActivityCharts charts = new ActivityCharts(model.situation());
        LineChart waiting = charts.chart(ActivityCharts.Metric.WAITING);

        assertThat(waiting.untilMillis() - waiting.fromMillis()).isBetween(2_985_000L, 2_995_000L);
        assertThat(waiting.valueAt(waiting.fromMillis())).isNotNaN();
        assertThat(waiting.valueAt(waiting.untilMillis())).isEqualTo(1);
        assertThat(charts.now(ActivityCharts.Metric.WAIT)).isBetween(2_990.0, 3_000.0);
        assertThat(charts.noteNear((START + 59 * SECOND) / 1_000_000, 60_000, _ -> true)
                        .flatMap(ActivityCharts.Note::key))
                .contains(Key.of("stock"));
        assertThat(charts.noteNear(waiting.untilMillis(), 60_000, _ -> true)).isEmpty();
    }

    @Test
    void theLongestWaitIsUnknownWhileOnlyTheNumberOfWaitersHasArrived() {
        verdictAt(20);
        ActivityCharts charts = new ActivityCharts(model.situation());
        assertThat(charts.now(ActivityCharts.Metric.WAIT)).isZero();

        send(new Signal.Figures(NodeFigures.newBuilder().setWaiters(3).build(), script.now));

        model.accept(Frame.unchanged(store.state()));
        model.update();
        charts = new ActivityCharts(model.situation());
        assertThat(charts.now(ActivityCharts.Metric.WAIT)).isNaN();
    }

    @Test
    void theTilesCountAStandbyAsTheHeadlineAndTheKeysDo() {
        request.query(query ->
                query.withDeclared(new DeclaredKeys(List.of(), Map.of("seat", Expectation.of(KeyUse.LEADER)))));
        send(new Signal.Snapshot(List.of(held("seat", 12, START + 30 * SECOND, List.of(waiter(8, START)))), 0, START));
        verdictAt(20);
        send(new Signal.Figures(NodeFigures.newBuilder().setWaiters(3).build(), script.now));
        verdictAt(21);

        ActivityCharts charts = new ActivityCharts(model.situation());
        assertThat(model.situation().diagnosis().scope().served().waiting()).isOne();
        assertThat(charts.heading(ActivityCharts.Metric.WAITING)).isEqualTo(new RangeCharts.Heading(1, ""));
        assertThat(charts.heading(ActivityCharts.Metric.WAIT)).isEqualTo(new RangeCharts.Heading(21, "a standby"));
    }

    @Test
    void aStalledServerIsNotSaidToHaveNoWaitsAndNoRefusals() {
        verdictAt(20);
        send(new Signal.Figures(
                NodeFigures.newBuilder().setUncommittedMillis(15_000).build(), script.now));
        verdictAt(21);

        ActivityCharts charts = new ActivityCharts(model.situation());
        assertThat(Stream.of(ActivityCharts.Metric.values()).filter(metric -> Double.isNaN(charts.now(metric))))
                .containsExactly(
                        ActivityCharts.Metric.WAITING, ActivityCharts.Metric.WAIT, ActivityCharts.Metric.REFUSALS);
    }

    @Test
    void noticesDoNotHideAnEndedOutage() {
        Finding notice = TestFindings.of(2, "a", Severity.NOTICE, OptionalLong.of(START), Optional.empty());
        Finding outage = TestFindings.of(1, "b", Severity.CRITICAL, OptionalLong.of(0), Optional.empty());

        IncidentList list = new IncidentList(
                List.of(), List.of(), List.of(notice, outage), List.of(), WatchedTime.NEVER, Journal.NONE);

        List<PastGroup> groups = Past.others(list).stream()
                .map(row -> PastGroup.of(List.of(row)))
                .toList();
        assertThat(PastOrder.NEWEST_FIRST.sort(groups, OverviewRange.HOUR, _ -> null))
                .map(PastGroup::newest)
                .containsExactly(new Past.OfFinding(outage, List.of()), new Past.OfFinding(notice, List.of()));
    }

    @Test
    void aForceReleaseIsNotAdvisedWithoutAMajority() {
        Finding hang = TestFindings.withStep(new NextStep.Release(List.of()));
        Diagnosis stale = new Diagnosis(List.of(hang), List.of(), 0, Diagnosis.NONE.scope()).interrupted();
        assertThat(situation(stale).advice(hang).plain()).startsWith("This cannot be confirmed");

        Target cluster = ClusterObservations.cluster();
        BiConsumer<Integer, Signal> node = (slot, signal) ->
                store.dispatch(new Action.Observed(cluster, ClusterObservations.observer(slot), signal));
        store.dispatch(new Action.TargetChosen(cluster, false));
        node.accept(0, ClusterObservations.connected(0));
        node.accept(0, ClusterObservations.statisticsSignal(ClusterObservations.follows(-1, 3, 10), START));
        node.accept(1, ClusterObservations.lost(1, START));
        node.accept(2, ClusterObservations.lost(2, START));

        assertThat(situation(stale).advice(hang).plain()).endsWith("Bring the missing nodes back first.");
    }

    @Test
    void aLineBreaksOnlyBetweenDurations() {
        assertThat(LinkedParagraph.withWholeDurations("in 1 min 08 s or 2 h 05 min, in 5 min 12 keys")
                        .split(" "))
                .hasSize(8);
    }
}
