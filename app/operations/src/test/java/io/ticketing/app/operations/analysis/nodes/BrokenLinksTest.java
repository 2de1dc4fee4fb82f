package io.ticketing.app.operations.analysis.nodes;

import static io.ticketing.app.operations.state.ClusterObservations.follows;
import static io.ticketing.app.operations.state.ClusterObservations.notHearing;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.state.NodePair;
import io.ticketing.observer.proto.NodeFigures;
import java.util.List;
import org.junit.jupiter.api.Test;

class BrokenLinksTest {
    @Test
    void aLinkIsBrokenWhenEachEndHasMissedTheOtherForThreeSeconds() {
        assertThat(broken(missing(3_000, 1), missing(3_000, 0), missing(0))).containsExactly("n0–n1");
        assertThat(broken(missing(3_000, 1), missing(2_900, 0), missing(0))).isEmpty();
        assertThat(broken(missing(9_000, 1), missing(0), missing(0))).isEmpty();
    }

    @Test
    void aDeadOrPausedNodeHasNoBrokenLinks() {
        assertThat(broken(missing(9_000, 2), missing(9_000, 2))).isEmpty();
        assertThat(broken(missing(9_000, 2), missing(9_000, 2), missing(0))).isEmpty();
    }

    @Test
    void aNodeThatHearsNobodyIsCutOffEvenBeforeAllOthersHaveNoticed() {
        assertThat(broken(missing(9_000, 1, 2), missing(9_000, 0), missing(9_000, 0)))
                .isEmpty();
        assertThat(broken(missing(4_000, 1, 2), missing(4_000, 0), missing(0))).isEmpty();
        assertThat(broken(missing(9_000, 1, 2), missing(9_000, 0))).isEmpty();
    }

    @Test
    void aLinkStaysBrokenWhenTheThirdNodeDies() {
        assertThat(broken(missing(9_000, 1, 2), missing(9_000, 0, 2))).containsExactly("n0–n1");
    }

    private static NodeFigures.Builder missing(long millis, int... slots) {
        return notHearing(follows(-1, 1, 1), millis, slots);
    }

    private static List<String> broken(NodeFigures.Builder... reports) {
        return new BrokenLinks(ReportedCluster.of(reports))
                .all().stream().map(NodePair::name).toList();
    }
}
