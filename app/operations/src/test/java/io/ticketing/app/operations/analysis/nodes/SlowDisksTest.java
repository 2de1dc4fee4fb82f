package io.ticketing.app.operations.analysis.nodes;

import static io.ticketing.app.operations.state.ClusterObservations.follows;
import static io.ticketing.app.operations.state.ClusterObservations.leads;
import static io.ticketing.app.operations.state.ClusterObservations.withSlowDisk;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.state.NodeState;
import io.ticketing.observer.proto.NodeFigures;
import java.util.List;
import org.junit.jupiter.api.Test;

class SlowDisksTest {
    @Test
    void slowDisksDelayAnElectionOnlyIfNoMajorityCanDoWithoutThem() {
        assertThat(election(slow(-1), quick(-1), quick(-1))).isEmpty();
        assertThat(election(slow(-1), quick(-1), slow(-1))).containsExactly("n0", "n2");
        assertThat(election(slow(-1), quick(-1))).containsExactly("n0");
    }

    @Test
    void disksAreNotBlamedForALostMajorityOrWhileThereIsALeader() {
        assertThat(election(slow(-1))).isEmpty();
        assertThat(election(leads(0, 1, 1), slow(0), slow(0))).isEmpty();
    }

    @Test
    void grantsWaitForTheLeadersDiskAndForFollowersThatItsMajorityNeeds() {
        assertThat(grants(withSlowDisk(leads(0, 1, 1)), quick(0), quick(0))).containsExactly("n0");
        assertThat(grants(leads(0, 1, 1), slow(0), quick(0))).isEmpty();
        assertThat(grants(leads(0, 1, 1), slow(0), slow(0))).containsExactly("n1", "n2");

        NodeFigures.Builder missingTheQuickOne = leads(0, 1, 1);
        missingTheQuickOne.getFollowersBuilder(1).setSinceContactMillis(9_000);
        assertThat(grants(missingTheQuickOne, slow(0), quick(0))).containsExactly("n1");
    }

    private static NodeFigures.Builder quick(int leader) {
        return follows(leader, 1, 1);
    }

    private static NodeFigures.Builder slow(int leader) {
        return withSlowDisk(quick(leader));
    }

    private static List<String> election(NodeFigures.Builder... reports) {
        return SlowDisks.delayingElection(ReportedCluster.of(reports)).stream()
                .map(NodeState::name)
                .toList();
    }

    private static List<String> grants(NodeFigures.Builder... reports) {
        return SlowDisks.delayingGrants(ReportedCluster.of(reports)).stream()
                .map(NodeState::name)
                .toList();
    }
}
