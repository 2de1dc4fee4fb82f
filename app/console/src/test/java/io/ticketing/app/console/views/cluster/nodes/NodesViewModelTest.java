package io.ticketing.app.console.views.cluster.nodes;

import static io.ticketing.app.operations.state.ClusterObservations.cluster;
import static io.ticketing.app.operations.state.ClusterObservations.connected;
import static io.ticketing.app.operations.state.ClusterObservations.counting;
import static io.ticketing.app.operations.state.ClusterObservations.figures;
import static io.ticketing.app.operations.state.ClusterObservations.follows;
import static io.ticketing.app.operations.state.ClusterObservations.leads;
import static io.ticketing.app.operations.state.ClusterObservations.lost;
import static io.ticketing.app.operations.state.ClusterObservations.observer;
import static io.ticketing.app.operations.state.ClusterObservations.statisticsSignal;
import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.kit.LiveRow;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.ExportedText;
import io.ticketing.app.operations.output.export.RowSource;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.ReplicaState;
import io.ticketing.app.operations.state.Steps;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Role;
import io.ticketing.protocol.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NodesViewModelTest {
    private long now = 100 * SECOND;
    private final Steps steps = new Steps(() -> now);
    private final List<Optional<HostPort>> replicas = new ArrayList<>();
    private final NodesViewModel model = new NodesViewModel(replicas::add, false);
    private final NodeColumns columns = new NodeColumns();

    @BeforeEach
    void connectToThreeNodesLedByTheFirst() {
        Locale.setDefault(Locale.ENGLISH);
        steps.reduce(new Action.TargetChosen(cluster(), false));
        for (int slot = 0; slot < 3; slot++) {
            observe(slot, connected(slot));
        }
        reportStatistics(0, leads(0, 5, 1_204));
        reportStatistics(1, follows(0, 5, 1_204));
        reportStatistics(2, follows(0, 5, 1_200));
        show();
    }

    @Test
    void nodesAndChangesOfLeaderAreExported() {
        List<NodeRow> rows = model.lines().stream().map(LiveRow::value).toList();
        assertThat(ExportedText.csv(columns.sheet(rows, new ClockMapping(now, 0))))
                .hasSize(4)
                .anySatisfy(line -> assertThat(line).startsWith("n0,").contains(",LEADER,true,5,n0,1204,"))
                .anySatisfy(line -> assertThat(line).startsWith("n2,").contains(",FOLLOWER,false,5,n0,1200,"));
        assertThat(ExportedText.csv(columns.sheet(rows, new ClockMapping(now, 0))))
                .first()
                .asString()
                .contains(",uptimeMillis,heapUsedBytes,version,")
                .endsWith(",diskFreeBytes,flushMillis,certificateEnd,warnings,differences");
        assertThat(ExportedText.csv(new LeaderChangeColumns().sheet(RowSource.of(model.changes()))))
                .first()
                .isEqualTo("time,from,to,term,withoutLeaderMillis");
    }

    @Test
    void eachNodeHasALineInTheOrderOfTheSlots() {
        assertThat(model.lines())
                .extracting(line -> line.value().id())
                .containsExactly(observer(0), observer(1), observer(2));
        assertThat(row(0).leads()).isTrue();
        assertThat(cellText(0, "ROLE")).isEqualTo(new NodeCellText("Leader", "term 5", NodeCellText.Mark.GOOD, ""));
        assertThat(cellText(1, "ROLE")).isEqualTo(NodeCellText.of("Follower", "term 5"));
    }

    @Test
    void aLaggingNodeShowsItsLagAndTheLeadersViewOfIt() {
        NodeFigures.Builder leader = leads(0, 5, 1_204);
        leader.getFollowersBuilder(1).setEntries(4);
        reportStatistics(0, leader);
        show();

        assertThat(cellText(1, "LAG")).isEqualTo(NodeCellText.of("Up to date", "contact 40 ms ago"));
        assertThat(cellText(2, "LAG")).isEqualTo(NodeCellText.of("4 entries", "4 unconfirmed, contact 40 ms ago"));
    }

    @Test
    void aReportThatIsOnlyOlderThanAnotherIsNoLag() {
        reportStatistics(1, follows(0, 5, 1_500));
        reportStatistics(2, follows(0, 5, 1_100).setAppliedIndex(1_098));
        show();

        assertThat(cellText(0, "LAG")).isEqualTo(NodeCellText.BLANK);
        assertThat(row(0).behind()).hasValue(0);
        assertThat(cellText(2, "LAG").top()).isEqualTo("2 entries");
    }

    @Test
    void aLeaderOfAnEarlierTermCanLag() {
        observe(2, lost(2, now));
        reportStatistics(1, follows(2, 6, 1_210));
        show();

        assertThat(cellText(0, "LAG").top()).isEqualTo("6 entries");
    }

    @Test
    void theAgeOfAReadingIsNotGivenForKeysThatMayBeThoseOfASnapshot() {
        ReplicaFormatter formatter = new ReplicaFormatter(columns.texts(), false);
        ReplicaState read = new ReplicaState(observer(1), true, true, false, 0, 0, 0, 0, List.of(), 0);
        reportStatistics(1, follows(-1, 5, 1_000).setLogUnapplied(true));
        show();

        assertThat(formatter.ages(row(1), read, Optional.empty(), now)).isEmpty();
        assertThat(formatter.ages(row(2), read, Optional.empty(), now)).startsWith("The data of n2 is");
    }

    @Test
    void aLongSilenceIsNotCalledAContact() {
        NodeFigures.Builder leader = leads(0, 5, 1_204);
        leader.getFollowersBuilder(1).setSinceContactMillis(12_000);
        reportStatistics(0, leader);
        show();

        assertThat(cellText(2, "LAG").bottom()).isEqualTo("silent for at least 12 s");
    }

    @Test
    void theLeadersReportIsShownForANodeThatTheConsoleNeverReached() {
        steps.reduce(new Action.TargetChosen(cluster(), false));
        observe(0, connected(0));
        reportStatistics(0, leads(0, 5, 1_204));
        show();

        assertThat(cellText(2, "LAG")).isEqualTo(NodeCellText.of("unknown", "contact 40 ms ago"));
    }

    @Test
    void theKeysOfANodeThatIsDownAreNotSaidToBeOnTheirWay() {
        ReplicaFormatter formatter = new ReplicaFormatter(columns.texts(), false);
        observe(1, lost(1, now));
        show();

        assertThat(formatter.summary(row(1), Optional.empty())).contains("cannot read");
        assertThat(formatter.summary(row(2), Optional.empty())).contains("Reading");
    }

    @Test
    void theLeaderColumnShowsHowLongTheLeaderHasBeenClaimed() {
        reportStatistics(1, follows(0, 5, 1_204).setLeaderClaimMillis(12_000));
        show();
        assertThat(cellText(1, "LEADER")).isEqualTo(NodeCellText.of("n0", "for 12 s"));
        now += 5 * SECOND;
        assertThat(cellText(1, "LEADER").bottom()).isEqualTo("for 17 s");
    }

    @Test
    void nodesThatNameDifferentLeadersAreMarked() {
        reportStatistics(2, leads(2, 6, 1_204));
        show();
        assertThat(row(0).disagreesOnLeader()).isTrue();
        assertThat(row(1).disagreesOnLeader()).isTrue();
        assertThat(row(2).disagreesOnLeader()).isFalse();
        assertThat(cellText(1, "LEADER").mark()).isEqualTo(NodeCellText.Mark.WARNING);
        assertThat(row(0).hasOlderTerm()).isTrue();
        assertThat(cellText(0, "ROLE").mark()).isEqualTo(NodeCellText.Mark.WARNING);
    }

    @Test
    void withoutALeaderAllNodesThatNameDifferentLeadersAreMarked() {
        observe(0, lost(0, now));
        reportStatistics(1, figures(Role.ROLE_CANDIDATE, 1, 6, 1_204));
        reportStatistics(2, follows(0, 6, 1_204));
        show();
        assertThat(row(1).disagreesOnLeader()).isTrue();
        assertThat(row(2).disagreesOnLeader()).isTrue();
    }

    @Test
    void aNodeThatKnowsOfNoLeaderContradictsNobody() {
        reportStatistics(1, follows(-1, 5, 1_204));
        show();
        assertThat(row(1).disagreesOnLeader()).isFalse();
        assertThat(cellText(1, "LEADER").top()).isEqualTo("none");
    }

    @Test
    void aDeadNodeKeepsItsLastStatisticsAndShowsWhyItIsNotSeen() {
        observe(1, lost(1, now));
        show();
        assertThat(cellText(1, "LINK"))
                .isEqualTo(new NodeCellText(
                        "Unreachable",
                        "Nothing listens on 10.0.3.2:5325. Next attempt in 0.4 s.",
                        NodeCellText.Mark.ALARM,
                        "Nothing listens on 10.0.3.2:5325. Next attempt in 0.4 s."));
        assertThat(cellText(1, "INDEX").top()).isEqualTo("1,204");
        assertThat(cellText(1, "LOAD")).isEqualTo(NodeCellText.BLANK);
        assertThat(row(1).hasOlderTerm()).isFalse();
    }

    @Test
    void operationsAreCountedPerSecondHoweverOftenStatisticsArrive() {
        reportStatistics(0, counting(leads(0, 5, 1_204), 300, SECOND / 4));
        show();
        assertThat(cellText(0, "LOAD").top()).as("a quarter of a second").isEqualTo("0 requests/s");
        reportStatistics(0, counting(leads(0, 5, 1_204), 1_200, SECOND));
        show();
        assertThat(cellText(0, "LOAD").top()).isEqualTo("1,200 requests/s");
    }

    @Test
    void aClockThatIsFarOffIsMarked() {
        observe(1, new Signal.RoundTrip(420_000, 12));
        observe(2, new Signal.RoundTrip(420_000, -61_000));
        show();
        assertThat(cellText(1, "NETWORK")).isEqualTo(NodeCellText.of("0.42 ms", "clock offset 12 ms"));
        assertThat(cellText(2, "NETWORK").mark()).isEqualTo(NodeCellText.Mark.WARNING);
    }

    @Test
    void selectingANodeRequestsItsKeysWhateverItsRole() {
        model.selectedProperty().set(observer(1));
        model.selectedProperty().set(observer(0));
        assertThat(replicas).containsExactly(Optional.of(observer(1)), Optional.of(observer(0)));
    }

    @Test
    void aFollowerThatBecomesLeaderStaysSelected() {
        model.selectedProperty().set(observer(1));
        observe(0, lost(0, now));
        reportStatistics(1, leads(1, 6, 1_204));
        show();
        assertThat(replicas).containsExactly(Optional.of(observer(1)));
        assertThat(model.selectedProperty().get()).isEqualTo(observer(1));
    }

    @Test
    void theKeysAreRequestedAgainWhenAReplayHasRebuiltItsState() {
        model.selectedProperty().set(observer(0));
        steps.reduce(new Action.ReplicaChosen(Optional.of(observer(0))));
        show();

        steps.reduce(new Action.TargetChosen(cluster(), false));
        observe(0, connected(0));
        show();

        assertThat(replicas).containsExactly(Optional.of(observer(0)), Optional.of(observer(0)));
    }

    @Test
    void leaderChangesAreListedNewestFirst() {
        observe(0, lost(0, now));
        show();

        reportStatistics(2, leads(2, 6, 1_204));
        show();
        assertThat(model.changes()).hasSize(2);
        assertThat(model.changes().getFirst().to()).isEqualTo(2);
    }

    @Test
    void disconnectingClearsTheSelection() {
        model.selectedProperty().set(observer(1));
        steps.reduce(new Action.TargetLeft());
        show();
        assertThat(model.lines()).isEmpty();
        assertThat(model.selectedProperty().get()).isNull();
        assertThat(model.isCluster()).isFalse();
    }

    private NodeRow row(int slot) {
        return model.lines().get(slot).value();
    }

    private NodeCellText cellText(int slot, String column) {
        return columns.lines(column, row(slot), now);
    }

    private void reportStatistics(int slot, NodeFigures.Builder figures) {
        observe(slot, statisticsSignal(figures, now));
    }

    private void observe(int slot, Signal signal) {
        steps.reduce(new Action.Observed(cluster(), observer(slot), signal));
    }

    private void show() {
        ConsoleState state = steps.state();
        model.accept(new Frame(state, false, false, Map.of(), List.of(), 0));
    }
}
