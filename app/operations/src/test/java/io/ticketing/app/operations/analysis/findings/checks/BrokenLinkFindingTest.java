package io.ticketing.app.operations.analysis.findings.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.ClusterObservations;
import io.ticketing.app.operations.state.NodePair;
import io.ticketing.observer.proto.FollowerLag;
import io.ticketing.observer.proto.NodeFigures;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Node 0 leads. */
class BrokenLinkFindingTest {
    private final ReportingNodes nodes = new ReportingNodes(3, false);

    @Test
    void theFollowerBehindABrokenLinkIsNotCalledDown() {
        nodes.run(5);
        lose(25, NodePair.of(0, 1));

        assertThat(nodes.findings())
                .singleElement()
                .asString()
                .startsWith("warning node-down n0 (")
                .contains(
                        "both run, but have not reached each other", "cannot afford to lose n2.", "between n0 and n1.");
        assertThat(title()).isEqualTo("Broken link");
        assertThat(nodes.diagnosis().active().getFirst().subject()).isEqualTo("n1");

        nodes.figures.forEach(node -> node.clearSilentPeers().clearFollowers());
        nodes.run(60);
        assertThat(nodes.findings()).isEmpty();
        assertThat(nodes.diagnosis().ended()).hasSize(1);
    }

    @Test
    void aBrokenLinkBetweenFollowersIsReportedAlthoughTheLeaderMissesNobody() {
        nodes.run(5);
        lose(2, NodePair.of(1, 2));
        assertThat(nodes.findings()).isEmpty();

        lose(10, NodePair.of(1, 2));
        assertThat(nodes.findings())
                .singleElement()
                .asString()
                .startsWith("notice node-down n1 (")
                .contains("cannot afford to lose n0.", "between n1 and n2.");
    }

    @Test
    void aNodeThatHasLostAllItsLinksIsCutOff() {
        nodes.run(5);
        lose(25, NodePair.of(0, 1), NodePair.of(1, 2));

        assertThat(nodes.findings()).singleElement().asString().contains("runs, but the leader has not heard from it");
        assertThat(title()).isEqualTo("Node down");
    }

    private String title() {
        return new FindingFormatter(NameTable.EMPTY, nodes.assess().at())
                .title(nodes.diagnosis().active().getFirst());
    }

    private void lose(int seconds, NodePair... links) {
        for (long millis = 1_000; millis <= seconds * 1_000L; millis += 1_000) {
            nodes.figures.forEach(NodeFigures.Builder::clearSilentPeers);
            for (NodePair link : links) {
                ClusterObservations.notHearing(nodes.figures.get(link.low()), millis, link.high());
                ClusterObservations.notHearing(nodes.figures.get(link.high()), millis, link.low());
            }
            NodeFigures.Builder leader = nodes.figures.getFirst().clearFollowers();
            for (int slot = 1; slot < 3; slot++) {
                leader.addFollowers(FollowerLag.newBuilder()
                        .setSlot(slot)
                        .setSinceContactMillis(List.of(links).contains(NodePair.of(0, slot)) ? millis : 40));
            }
            nodes.run(1);
        }
    }
}
