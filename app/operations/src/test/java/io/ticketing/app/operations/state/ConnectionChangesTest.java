package io.ticketing.app.operations.state;

import static io.ticketing.app.operations.state.ClusterObservations.cluster;
import static io.ticketing.app.operations.state.ClusterObservations.connected;
import static io.ticketing.app.operations.state.ClusterObservations.figures;
import static io.ticketing.app.operations.state.ClusterObservations.follows;
import static io.ticketing.app.operations.state.ClusterObservations.leads;
import static io.ticketing.app.operations.state.ClusterObservations.lost;
import static io.ticketing.app.operations.state.ClusterObservations.observer;
import static io.ticketing.app.operations.state.ClusterObservations.statisticsSignal;
import static io.ticketing.app.operations.state.ClusterObservations.welcome;
import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Role;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConnectionChangesTest {
    private static final Target SINGLE = Target.at(new HostPort("db7", 5225));

    private long now = 100 * SECOND;
    private final Store store = Store.onCallingThread(() -> now);

    @Test
    void aRestartIsReportedOnceHoweverOftenConnectingFailed() {
        single("first", false);
        single(new Signal.Lost(SINGLE.observer(), Problem.verbatim("Closed."), now));
        single(new Signal.Connecting(SINGLE.observer(), 1));
        single(new Signal.Lost(SINGLE.observer(), Problem.verbatim("Nothing listens."), now));
        single("second", false);

        assertThat(lines())
                .containsExactly(
                        "The connection to the server was lost.",
                        "The connection to the server was restored.",
                        "The server restarted and did not keep its locks.");
    }

    @Test
    void aServerThatKeepsItsLocksIsNotReportedToHaveLostThem() {
        single("first", true);
        single("second", true);

        assertThat(lines()).containsExactly("The server restarted with the locks that were on its disk.");
    }

    @Test
    void aGapInTheHistoryIsNoLostConnection() {
        single("first", false);
        single(new Signal.Lost(SINGLE.observer(), Link.NO_HISTORY, now));
        single("first", false);

        assertThat(lines()).containsExactly("The history of the server has a gap here.");
    }

    @Test
    void aLeaderThatOnlyThisConsoleCannotReachIsNotReportedMissing() {
        ledByTheFirstNode();
        node(0, lost(0, now));
        node(2, lost(2, now));

        assertThat(store.state().nodes().missingLeader()).contains(new MissingLeader.Unreachable("n1", "n0"));
        assertThat(lines()).containsExactly("The connection to n0 was lost.", "The connection to n2 was lost.");
    }

    @Test
    void anElectionALostMajorityAndTheNextLeaderEachGetOneLine() {
        ledByTheFirstNode();
        node(0, lost(0, now));
        node(1, statisticsSignal(figures(Role.ROLE_CANDIDATE, -1, 6, 10), now));
        node(2, lost(2, now));
        node(1, statisticsSignal(figures(Role.ROLE_CANDIDATE, -1, 7, 10), now));
        assertThat(store.state().nodes().missingLeader()).contains(new MissingLeader.NoMajority(1, 3));
        node(2, new Signal.Connected(observer(2), welcome(2, "again")));
        node(1, statisticsSignal(leads(1, 8, 10), now));

        assertThat(lines())
                .containsExactly(
                        "The connection to n0 was lost.",
                        "None of the nodes that answer knows a leader.",
                        "The connection to n2 was lost.",
                        "The majority is lost, as seen from here: only 1 of 3 nodes answers.",
                        "The connection to n2 was restored.",
                        "The node n2 restarted.",
                        "n1 is the leader now, in term 8.");
        assertThat(store.state().outages().newest())
                .allSatisfy(outage -> assertThat(Outage.of(outage.what(), outage.wallMillis()))
                        .contains(outage));
    }

    @Test
    void nodesThatHaveNotBeenTriedYetAreNoLostMajority() {
        store.dispatch(new Action.TargetChosen(cluster(), false));
        node(1, connected(1));
        node(1, statisticsSignal(figures(Role.ROLE_CANDIDATE, -1, 6, 10), now));

        assertThat(store.state().nodes().missingLeader()).contains(new MissingLeader.Undecided());
        assertThat(lines()).isEmpty();
    }

    private List<String> lines() {
        return store.state().outages().newest().stream()
                .map(outage -> outage.what().toString())
                .toList();
    }

    private void single(String serverId, boolean keepsLocks) {
        if (store.state().target().isEmpty()) {
            store.dispatch(new Action.TargetChosen(SINGLE, false));
        }
        single(new Signal.Connected(
                SINGLE.observer(),
                Welcome.newBuilder()
                        .setServerId(serverId)
                        .setKeepsLocks(keepsLocks)
                        .build()));
    }

    private void single(Signal signal) {
        now += SECOND;
        store.dispatch(new Action.Observed(SINGLE, signal));
    }

    private void ledByTheFirstNode() {
        store.dispatch(new Action.TargetChosen(cluster(), false));
        for (int slot = 0; slot < 3; slot++) {
            node(slot, connected(slot));
            node(slot, statisticsSignal(slot == 0 ? leads(0, 5, 10) : follows(0, 5, 10), now));
        }
    }

    private void node(int slot, Signal signal) {
        now += SECOND;
        store.dispatch(new Action.Observed(cluster(), observer(slot), signal));
    }
}
