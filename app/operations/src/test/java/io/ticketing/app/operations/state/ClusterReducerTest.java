package io.ticketing.app.operations.state;

import static io.ticketing.app.operations.state.ClusterObservations.client;
import static io.ticketing.app.operations.state.ClusterObservations.cluster;
import static io.ticketing.app.operations.state.ClusterObservations.connected;
import static io.ticketing.app.operations.state.ClusterObservations.follows;
import static io.ticketing.app.operations.state.ClusterObservations.leads;
import static io.ticketing.app.operations.state.ClusterObservations.lost;
import static io.ticketing.app.operations.state.ClusterObservations.observer;
import static io.ticketing.app.operations.state.ClusterObservations.statisticsSignal;
import static io.ticketing.app.operations.state.ClusterObservations.welcome;
import static io.ticketing.app.operations.testing.Observed.SECOND;
import static io.ticketing.app.operations.testing.Observed.granted;
import static io.ticketing.app.operations.testing.Observed.held;
import static io.ticketing.app.operations.testing.Observed.ownedBy;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.connection.Endpoint;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.Tokens;
import io.ticketing.client.ConnectionState;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.WireVersion;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterReducerTest {
    private static final long OWNER = -7;
    private long now = 100 * SECOND;
    private final Reducer reducer = new Reducer(() -> now);
    private ConsoleState state = ConsoleState.EMPTY;
    private Changes changes = Changes.NONE;

    // ---- which node supplies the keys

    @Test
    void keysComeFromTheNodeThatLeads() {
        clusterLedBy(0);
        observe(1, snapshot(held("follower's", 9, SECOND)));
        assertThat(changes.keys()).isEmpty();

        observe(0, snapshot(held("leader's", 5, SECOND)));
        assertThat(changes.keys()).hasSize(1);
        assertThat(changes.replaceAll()).isTrue();
        assertThat(state.link()).isEqualTo(new Link.Live());
    }

    @Test
    void untilTheLeadersKeysAreReadTheyAreNotLive() {
        clusterLedBy(0);
        assertThat(state.link()).isEqualTo(new Link.Reading("n0"));
    }

    @Test
    void aNewLeadersKeysAreReadAnewAndNeverMixedWithTheOldOnes() {
        clusterLedBy(0);
        observe(0, snapshot(held("a", 5, SECOND)));
        int reading = state.nodes().snapshotGeneration();
        observe(0, lost(0, now));
        assertThat(state.link()).isInstanceOf(Link.NoLeader.class);
        figures(1, leads(1, 6, 10));
        assertThat(state.link()).isEqualTo(new Link.Reading("n1"));
        assertThat(state.nodes().snapshotGeneration()).isGreaterThan(reading);
        assertThat(changes.newSource()).isEqualTo("n1");

        observe(1, new Signal.Delta(List.of(held("b", 7, SECOND)), List.of(), 1, 1, now));
        assertThat(changes.keys()).as("before the snapshot").isEmpty();
        observe(1, snapshot(held("c", 8, SECOND)));
        assertThat(changes.replaceAll()).isTrue();
        assertThat(state.link().isLive()).isTrue();
    }

    @Test
    void theSnapshotOfAFollowerIsNotTakenForThatOfTheLeader() {
        clusterLedBy(0);
        observe(0, snapshot(held("a", 5, SECOND)));
        observe(2, snapshot());
        assertThat(changes).isEqualTo(Changes.NONE);
    }

    @Test
    void ofTwoClaimedLeadersTheHigherTermWins() {
        clusterLedBy(0);
        figures(2, leads(2, 7, 10));
        assertThat(state.nodes().leader().orElseThrow().name()).isEqualTo("n2");
        figures(0, leads(0, 5, 10));
        assertThat(state.nodes().leader().orElseThrow().name()).isEqualTo("n2");
        assertThat(state.nodes().leadership().changes()).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"observer.memory", "observer.heap"})
    void aLeaderWithoutMemoryToShowItsKeysIsNotTakenForAClusterWithoutALeader(String code) {
        Problem noMemory = Problem.of(code, "No room.");
        clusterLedBy(0);

        observe(0, new Signal.Refused(observer(0), noMemory));

        assertThat(state.link()).isEqualTo(new Link.Refused(noMemory));
    }

    @Test
    void aSilentLeaderIsShownOnlyAsClaimedByTheOthers() {
        clusterLedBy(0);
        observe(0, snapshot(held("a", 5, SECOND)));
        observe(0, new Signal.Silent(now));
        assertThat(state.link()).isEqualTo(new Link.NoLeader(now, "n0"));

        observe(0, new Signal.Heard());
        assertThat(state.link().isLive()).isTrue();
    }

    @Test
    void afterALossTheSameLeaderIsLiveOnceItsKeysAreReadAgain() {
        clusterLedBy(0);
        observe(0, snapshot(held("a", 5, SECOND)));
        observe(0, lost(0, now));
        observe(0, connected(0));
        observe(0, new Signal.Snapshot(List.of(), 0, now));
        assertThat(state.link().isLive()).as("before it says that it leads").isFalse();
        figures(0, leads(0, 5, 10));
        assertThat(state.link().isLive()).isTrue();
    }

    @Test
    void theReasonIsReportedWhenNoNodeAnswers() {
        clusterLedBy(0);
        observe(0, lost(0, now));
        observe(1, lost(1, now));
        observe(2, lost(2, now));
        assertThat(state.link()).isInstanceOf(Link.Lost.class);
    }

    @Test
    void eventsOfFollowersAreNotShown() {
        clusterLedBy(0);
        observe(1, new Signal.Events(List.of(granted(1, "a", 5)), 0));
        assertThat(changes.events()).isEmpty();
        observe(0, new Signal.Events(List.of(granted(1, "a", 5)), 0));
        assertThat(changes.events()).hasSize(1);
    }

    // ---- node discovery

    @Test
    void fromOneAddressTheOthersAreLearnt() {
        choose(Target.at(client(1)));
        observe(1, connected(1));
        assertThat(state.nodes().all()).extracting(NodeState::name).containsExactly("n0", "n1", "n2");
        assertThat(state.nodes().all())
                .extracting(NodeState::id)
                .containsExactly(observer(0), observer(1), observer(2));
        assertThat(state.nodes().source()).as("it may be a follower").isEmpty();
    }

    @Test
    void requestsGoToAllNodesByTheAddressesOfTheirWire() {
        choose(Target.at(client(1)));
        observe(1, connected(1));
        assertThat(state.clientAddresses()).containsExactly(client(0), client(1), client(2));
    }

    @Test
    void forAnUnadvertisedAddressTheProtocolVersionSelectsTheAddresses() {
        HostPort name = new HostPort("node.example", 5225);
        choose(Target.at(name));
        reduce(new Action.ClientChanged(target(), new ConnectionState.Connected(name, WireVersion.V0_3, 0)));
        reduce(new Action.Observed(target(), new Signal.Connected(target().observer(), welcome(1))));
        observe(0, connected(0));
        assertThat(state.clientAddresses())
                .containsExactly(
                        client(0).withPort(5_235),
                        client(1).withPort(5_235),
                        client(2).withPort(5_235),
                        name);
    }

    @Test
    void theSelectedAddressesStayWhileTheClientReconnects() {
        HostPort tunnel = new HostPort("localhost", 7001);
        choose(Target.at(tunnel));
        reduce(new Action.Observed(target(), new Signal.Connected(target().observer(), welcome(1))));
        observe(0, connected(0));
        reduce(new Action.ClientChanged(target(), new ConnectionState.Connected(tunnel, WireVersion.V0_4, 0)));
        reduce(new Action.ClientChanged(target(), new ConnectionState.Closed()));

        assertThat(state.clientAddresses()).containsExactly(client(0), client(1), client(2), tunnel);
    }

    @Test
    void aTunnelledAddressStaysTheOnlyOneWhileNoAdvertisedNodeAnswers() {
        HostPort tunnel = new HostPort("localhost", 7001);
        choose(Target.at(tunnel));
        reduce(new Action.Observed(target(), new Signal.Connected(target().observer(), welcome(1))));
        reduce(new Action.ClientChanged(target(), new ConnectionState.Connected(tunnel, WireVersion.V0_4, 0)));

        assertThat(state.clientAddresses()).containsExactly(tunnel);
        assertThat(state.knownClientAddresses()).as("for safeguards").contains(tunnel, client(0), client(2));
    }

    @Test
    void addressesThatTheOperatorListedStayWhereTheNodesHaveOthers() {
        Target behindTunnels = new Target(
                "tunnels",
                List.of(
                        Endpoint.at(new HostPort("127.0.0.1", 7001)),
                        Endpoint.at(new HostPort("127.0.0.1", 7002)),
                        Endpoint.at(new HostPort("127.0.0.1", 7003))),
                Tokens.NONE);
        choose(behindTunnels);
        reduce(new Action.Observed(
                behindTunnels, new HostPort("127.0.0.1", 7103), new Signal.Connected(observer(2), welcome(2))));
        assertThat(state.clientAddresses()).isEqualTo(behindTunnels.clients());
        assertThat(state.nodes().all())
                .as("as many as there are, so in slot order")
                .extracting(NodeState::name)
                .containsExactly("n0", "n1", "n2");
    }

    @Test
    void enteredNodesAreSortedByTheirReportedSlots() {
        choose(new Target(
                "mixed", List.of(Endpoint.at(client(2)), Endpoint.at(client(0)), Endpoint.at(client(1))), Tokens.NONE));
        observe(2, connected(2));
        assertThat(state.nodes().all())
                .extracting(NodeState::id)
                .containsExactly(observer(0), observer(1), observer(2));
    }

    @Test
    void aNodeThatCannotBeReachedIsShownWithItsReasonAndTheOthersGoOn() {
        clusterLedBy(0);
        observe(2, new Signal.Refused(observer(2), Problem.verbatim("Another observer token.")));
        observe(0, snapshot(held("a", 5, SECOND)));
        assertThat(node(2).link()).isEqualTo(new Link.Refused(Problem.verbatim("Another observer token.")));
        assertThat(state.link().isLive()).isTrue();
    }

    @Test
    void aNodeOfAnotherClusterIsRefusedAndThenIgnored() {
        choose(cluster());
        observe(0, connected(0));
        Welcome other = welcome(1).toBuilder()
                .clearNodes()
                .addNodes(io.ticketing.observer.proto.NodeAddress.newBuilder().setObserverAddress("x:1"))
                .build();
        observe(1, new Signal.Connected(observer(1), other));
        assertThat(node(1).link())
                .isEqualTo(new Link.Refused(Problem.verbatim("10.0.3.2:5325 and 10.0.3.1:5325 belong to different"
                        + " clusters: their lists of nodes differ. Check the addresses.")));
        figures(1, leads(1, 99, 1));
        assertThat(state.nodes().leader()).isEmpty();
    }

    @Test
    void aSingleServerInAListIsRefused() {
        choose(cluster());
        observe(
                0,
                new Signal.Connected(
                        observer(0), Welcome.newBuilder().setServerId("x").build()));
        assertThat(node(0).link()).isInstanceOf(Link.Refused.class);
    }

    @Test
    void twoAddressesOfOneNodeAreOne() {
        choose(new Target(
                "twice", List.of(Endpoint.at(client(0)), Endpoint.at(new HostPort("localhost", 5225))), Tokens.NONE));
        observe(0, connected(0));
        HostPort again = new HostPort("localhost", 5325);
        reduce(new Action.Observed(target(), again, new Signal.Connected(again, welcome(0))));
        assertThat(state.nodes().node(again).orElseThrow().link())
                .isEqualTo(new Link.Refused(Problem.verbatim(
                        "localhost:5325 and 10.0.3.1:5325 are addresses of the same node. Remove one of them.")));
    }

    @Test
    void anEnteredAddressReplacesTheDiscoveredOne() {
        HostPort name = new HostPort("node2.example", 5325);
        choose(new Target(
                "two", List.of(Endpoint.at(client(0)), Endpoint.at(new HostPort("node2.example", 5225))), Tokens.NONE));
        observe(0, connected(0));
        reduce(new Action.Observed(target(), name, new Signal.Connected(name, welcome(2))));
        assertThat(state.nodes().all()).extracting(NodeState::id).containsExactly(observer(0), observer(1), name);
    }

    // ---- leadership

    @Test
    void aChangeOfLeaderIsKeptWithHowLongNobodyLed() {
        clusterLedBy(0);
        now += SECOND;
        observe(0, lost(0, now));
        now += SECOND;
        figures(1, leads(1, 6, 10).setLeaderClaimMillis(300));
        LeaderChange change = state.nodes().leadership().changes().getFirst();
        assertThat(change.from()).isZero();
        assertThat(change.to()).isEqualTo(1);
        assertThat(change.term()).isEqualTo(6);
        assertThat(change.leaderlessNanos()).isEqualTo(1_700_000_000L);
        assertThat(change.wallMillis()).isEqualTo(ClusterObservations.NOON_MILLIS - 300);
    }

    @Test
    void aLeaderReelectedInAnotherTermIsAChangeToo() {
        clusterLedBy(0);
        figures(0, leads(0, 8, 10));
        assertThat(state.nodes().leadership().changes()).hasSize(2);
    }

    @Test
    void changesOfLeaderAreBounded() {
        clusterLedBy(0);
        for (int term = 6; term < 6 + 3 * ObservedLeadership.MAX_CHANGES; term++) {
            figures(0, leads(0, term, 10));
        }
        assertThat(state.nodes().leadership().changes()).hasSize(ObservedLeadership.MAX_CHANGES);
    }

    // ---- requests during a change of leader

    @Test
    void aLostReplyTriggersASnapshotThatShowsTheLockIsOurs() {
        clusterLedBy(0);
        observe(0, snapshot());
        startAcquire();
        observe(0, lost(0, now));
        int reading = state.nodes().snapshotGeneration();
        reduce(new Action.RequestEnded(1, new RequestStatus.Unknown(Problem.verbatim("cut")), now));
        assertThat(state.nodes().snapshotGeneration()).isGreaterThan(reading);

        figures(1, leads(1, 6, 10));
        assertThat(status()).isEqualTo(new RequestStatus.Unknown(Problem.verbatim("cut")));
        observe(1, snapshot(ownedBy(OWNER, held("k", 9, now + 60 * SECOND))));
        assertThat(status()).isEqualTo(new RequestStatus.Granted(9, true));
    }

    @Test
    void aLostReplyToAnAcquireThatTheNewLeaderDoesNotHaveHoldsNothing() {
        clusterLedBy(0);
        observe(0, snapshot());
        startAcquire();
        observe(0, lost(0, now));
        reduce(new Action.RequestEnded(1, new RequestStatus.Unknown(Problem.verbatim("cut")), now));
        figures(1, leads(1, 6, 10));
        observe(1, snapshot(held("k", 12, now + 60 * SECOND)));
        assertThat(status()).isEqualTo(new RequestStatus.NotHeld());

        observe(1, snapshot(ownedBy(OWNER, held("k", 9, now + 60 * SECOND))));
        assertThat(status()).as("told better by what comes later").isEqualTo(new RequestStatus.Granted(9, true));
    }

    @Test
    void aLostReleaseReplyIsResolvedFromTheNewLeadersKeys() {
        clusterLedBy(0);
        observe(0, snapshot(held("k", 5, now + 60 * SECOND)));
        reduce(new Action.RequestStarted(
                RequestEntry.release(1, RequestEntry.Kind.FORCE_RELEASE, Key.of("k"), 5, "", now)));
        observe(0, lost(0, now));
        reduce(new Action.RequestEnded(1, new RequestStatus.Unknown(Problem.verbatim("cut")), now));
        figures(1, leads(1, 6, 10));
        observe(1, snapshot(held("k", 5, now + 60 * SECOND)));
        assertThat(status()).isEqualTo(new RequestStatus.StillHeld());

        observe(1, snapshot());
        assertThat(status()).isEqualTo(new RequestStatus.NoLongerHeld(new RequestStatus.NextHolder.Nobody()));
    }

    @Test
    void withoutALeaderTheOutcomeOfALostReleaseStaysUnknown() {
        clusterLedBy(0);
        observe(0, snapshot(held("k", 5, now + 60 * SECOND)));
        reduce(new Action.RequestStarted(
                RequestEntry.release(1, RequestEntry.Kind.FORCE_RELEASE, Key.of("k"), 5, "", now)));
        figures(0, follows(-1, 5, 10));
        int generation = state.nodes().snapshotGeneration();

        reduce(new Action.RequestEnded(1, new RequestStatus.Unknown(Problem.verbatim("no leader")), now));
        observe(0, snapshot(held("k", 5, now + 60 * SECOND)));

        assertThat(status()).isInstanceOf(RequestStatus.Unknown.class);
        assertThat(state.nodes().snapshotGeneration())
                .as("nothing is read again")
                .isEqualTo(generation);
    }

    @Test
    void aNodeStartedAnewForgetsNoLockOfItsCluster() {
        clusterLedBy(0);
        startAcquire();
        reduce(new Action.RequestEnded(1, new RequestStatus.Granted(9, true), now));
        observe(0, snapshot(ownedBy(OWNER, held("k", 9, now + 60 * SECOND))));
        observe(0, lost(0, now));
        observe(0, new Signal.Connected(observer(0), welcome(0, "started anew")));
        assertThat(status()).isEqualTo(new RequestStatus.Granted(9, true));
    }

    // ---- diverging states

    @Test
    void unequalChecksumsAtAnEqualIndexStayAnAlarmUntilAcknowledged() {
        clusterLedBy(0);
        figures(1, follows(0, 5, 40));
        figures(2, follows(0, 5, 40).setStateChecksum(666));
        Divergence found = state.nodes().divergences().firstUnacknowledged().orElseThrow();
        assertThat(found.concerns(2)).isTrue();
        assertThat(found.appliedIndex()).isEqualTo(40);

        figures(1, follows(0, 5, 41));
        figures(2, follows(0, 5, 41));
        assertThat(state.nodes().divergences().firstUnacknowledged())
                .as("it was seen by nobody")
                .isPresent();
        reduce(new Action.DivergencesAcknowledged());
        assertThat(state.nodes().divergences().firstUnacknowledged()).isEmpty();
        assertThat(state.nodes().divergences().concern(2)).isTrue();

        figures(1, follows(0, 5, 42));
        figures(2, follows(0, 5, 42));
        assertThat(state.nodes().divergences().concern(2))
                .as("they agree again")
                .isFalse();
    }

    @Test
    void anAcknowledgedDivergenceIsNotReportedAgainWhileItLasts() {
        clusterLedBy(0);
        for (int index = 40; index < 43; index++) {
            figures(1, follows(0, 5, index));
            figures(2, follows(0, 5, index).setStateChecksum(666));
            reduce(new Action.DivergencesAcknowledged());
        }
        figures(1, follows(0, 5, 43));
        figures(2, follows(0, 5, 43).setStateChecksum(666));
        assertThat(state.nodes().divergences().firstUnacknowledged()).isEmpty();
    }

    @Test
    void differentChecksumsAtDifferentIndexesAreNoDivergence() {
        clusterLedBy(0);
        figures(1, follows(0, 5, 40));
        figures(2, follows(0, 5, 41));
        assertThat(state.nodes().divergences().firstUnacknowledged()).isEmpty();
    }

    @Test
    void checksumsOfTheSameIndexAreComparedEvenIfReportedAtDifferentTimes() {
        clusterLedBy(0);
        figures(1, follows(0, 5, 40));
        figures(1, follows(0, 5, 50));
        figures(2, follows(0, 5, 40).setStateChecksum(666));
        assertThat(state.nodes().divergences().firstUnacknowledged()).isPresent();
    }

    // ---- helpers

    private void clusterLedBy(int leader) {
        choose(cluster());
        for (int slot = 0; slot < 3; slot++) {
            observe(slot, connected(slot));
        }
        for (int slot = 0; slot < 3; slot++) {
            figures(slot, slot == leader ? leads(slot, 5, 10) : follows(leader, 5, 10));
        }
    }

    private void choose(Target target) {
        reduce(new Action.TargetChosen(target, false));
    }

    private Target target() {
        return state.target().orElseThrow();
    }

    private NodeState node(int slot) {
        return state.nodes().node(observer(slot)).orElseThrow();
    }

    private void figures(int slot, NodeFigures.Builder figures) {
        observe(slot, statisticsSignal(figures, now));
    }

    private Signal snapshot(ReportedKey... keys) {
        return new Signal.Snapshot(List.of(keys), keys.length, now);
    }

    private void startAcquire() {
        reduce(new Action.RequestStarted(RequestEntry.acquire(1, Key.of("k"), 0, 30, OWNER, now)));
    }

    private RequestStatus status() {
        return state.requests().getFirst().status();
    }

    private void observe(int slot, Signal signal) {
        reduce(new Action.Observed(target(), observer(slot), signal));
    }

    private void reduce(Action action) {
        Reducer.Step step = reducer.reduce(state, action);
        state = step.state();
        changes = step.changes();
    }

    @Test
    void nodesWithObserverPortsOfTheirOwnAreOneCluster() {
        choose(cluster());
        for (int slot = 0; slot < 3; slot++) {
            Welcome.Builder own = welcome(slot).toBuilder();
            own.getNodesBuilder((slot + 1) % 3).setObserverAddress("guessed:" + (6_000 + (slot + 1) % 3));
            own.getNodesBuilder((slot + 2) % 3).setObserverAddress("guessed:" + (6_000 + (slot + 2) % 3));
            observe(slot, new Signal.Connected(observer(slot), own.build()));
        }
        assertThat(state.nodes().all()).hasSize(3).noneMatch(NodeState::isRefused);
    }
}
