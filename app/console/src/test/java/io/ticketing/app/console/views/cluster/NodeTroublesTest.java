package io.ticketing.app.console.views.cluster;

import static io.ticketing.app.operations.state.ClusterObservations.follows;
import static io.ticketing.app.operations.state.ClusterObservations.leads;
import static io.ticketing.app.operations.state.ClusterObservations.withSlowDisk;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.views.cluster.drills.InjectedFaults;
import io.ticketing.app.operations.analysis.nodes.ReportedCluster;
import io.ticketing.app.operations.state.NodeDisk;
import io.ticketing.observer.proto.NodeFigures;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeTroublesTest {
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

    @Test
    void disksAreNotBlamedWhileTheLeaderHearsNoMajority() {
        NodeFigures.Builder alone = withSlowDisk(leads(0, 1, 1));
        alone.getFollowersBuilderList().forEach(follower -> follower.setSinceContactMillis(9_000));
        assertThat(grants(alone)).isEmpty();
    }

    private static NodeFigures.Builder quick(int leader) {
        return follows(leader, 1, 1);
    }

    private static NodeFigures.Builder slow(int leader) {
        return withSlowDisk(quick(leader));
    }

    private static List<String> election(NodeFigures.Builder... reports) {
        return NodeDisk.names(troubles(reports).disksDelayingElection());
    }

    private static List<String> grants(NodeFigures.Builder... reports) {
        return NodeDisk.names(troubles(reports).disksDelayingGrants());
    }

    private static NodeTroubles troubles(NodeFigures.Builder... reports) {
        return new NodeTroubles(ReportedCluster.of(reports), InjectedFaults.NONE);
    }
}
