package io.ticketing.app.operations.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.RelayInfo;
import io.ticketing.observer.proto.Role;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the lines of the event list about a cluster that is seen through a relay. */
class RelayOutagesTest {
    private final NodeReducer reducer = new NodeReducer();
    private final ConnectionChangeDetector detector = new ConnectionChangeDetector();
    private final List<Outage> outages = new ArrayList<>();
    private Nodes nodes = Nodes.of(ClusterObservations.cluster());
    private long nowNanos;

    private void send(int slot, Signal signal) {
        NodeState node = nodes.node(ClusterObservations.observer(slot)).orElseThrow();
        Nodes after = reducer.after(nodes, node, signal, ++nowNanos).withUpdatedLeader(nowNanos);
        outages.addAll(detector.find(nodes, after, node, signal, nowNanos));
        nodes = after;
    }

    private void leaderIs(int leader) {
        for (int slot = 0; slot < 3; slot++) {
            Role role = slot == leader ? Role.ROLE_LEADER : Role.ROLE_FOLLOWER;
            send(
                    slot,
                    ClusterObservations.statisticsSignal(ClusterObservations.figures(role, leader, 0, 0), ++nowNanos));
        }
    }

    @Test
    void aLeaderThatWasNeverSeenIsNoOutageAndANewLeaderHasNoTerm() {
        for (int slot = 0; slot < 3; slot++) {
            send(
                    slot,
                    new Signal.Connected(
                            ClusterObservations.observer(slot),
                            ClusterObservations.welcome(slot).toBuilder()
                                    .setRelay(RelayInfo.getDefaultInstance())
                                    .build()));
        }
        leaderIs(-1);
        assertThat(nodes.missingLeader()).contains(new MissingLeader.NotSeenByRelay());
        leaderIs(0);
        assertThat(outages).isEmpty();

        leaderIs(-1);
        leaderIs(1);
        assertThat(outages).extracting(Outage::kind).containsExactly(Outage.Kind.NO_LEADER, Outage.Kind.NEW_LEADER);
        assertThat(outages.getLast().what()).hasToString("n1 is the leader now.");
    }
}
