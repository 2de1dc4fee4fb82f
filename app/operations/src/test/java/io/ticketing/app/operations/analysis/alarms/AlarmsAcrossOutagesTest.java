package io.ticketing.app.operations.analysis.alarms;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.state.ClusterObservations;
import io.ticketing.app.operations.state.Link;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Role;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AlarmsAcrossOutagesTest {
    private final WatchedServer server = new WatchedServer().cluster();

    @ParameterizedTest(name = "the first request was seen: {0}")
    @ValueSource(booleans = {true, false})
    void aWaitAlarmStaysActiveWhileItsClientsWaitAtTheNextLeader(boolean isSeen) {
        server.watch("wait>30s");
        server.pass(1).node(0, showing("k"));
        if (isSeen) {
            queue(0);
        }
        assertThat(server.evaluateFor(40)).singleElement().matches(Alarm::isActive);

        server.leads(0, 5);
        server.loseNode(0);
        server.pass(2).leads(1, 6);
        server.node(1, showing("k"));
        queue(1);
        assertThat(server.evaluateFor(25)).isEmpty();

        server.node(1, new Signal.Snapshot(List.of(), 0, server.now));
        assertThat(server.evaluateFor(11)).singleElement().satisfies(ended -> {
            assertThat(ended.isActive()).isFalse();
            assertThat(ended.worstInSeconds()).isEqualTo(isSeen ? 67 : 40);
        });
    }

    @Test
    void inTheHistoryANodeStaysDownWhenTheLeaderThatMissedItStepsDown() {
        server.watch("node-down");
        server.node(2, new Signal.Lost(ClusterObservations.observer(2), Link.NO_HISTORY, server.now));
        server.figures(0, leaderThatLastHeardTheThirdNode(5_000));
        assertThat(server.evaluate()).singleElement().matches(Alarm::isActive);

        for (int second = 0; second < 20; second++) {
            server.figures(0, ClusterObservations.figures(Role.ROLE_CANDIDATE, -1, 5, 10));
            assertThat(server.evaluateFor(1)).isEmpty();
        }

        server.figures(0, leaderThatLastHeardTheThirdNode(40));
        server.node(2, ClusterObservations.connected(2));
        server.follows(2, 0, 5);
        assertThat(server.evaluateFor(11)).singleElement().matches(alarm -> !alarm.isActive());
    }

    @Test
    void anOldReportOfTheLeaderDoesNotVouchForANode() {
        server.watch("node-down");
        server.pass(4).figures(0, leaderThatLastHeardTheThirdNode(40));
        server.loseNode(2);
        server.pass(4);
        assertThat(worst()).startsWith("not seen for");
    }

    @Test
    void aNodeThatTheLeaderCanReachIsReportedUnreachableNotDown() {
        server.watch("node-down");
        server.loseNode(2);
        server.pass(4).figures(0, leaderThatLastHeardTheThirdNode(40));
        assertThat(worst()).startsWith("not reached from here").endsWith("other nodes hear it");

        server.pass(4).figures(0, leaderThatLastHeardTheThirdNode(4_000));
        assertThat(worst()).startsWith("not seen for");
    }

    private String worst() {
        server.evaluate();
        return new AlarmFormatter().worst(server.analysis.alarms().current().getFirst());
    }

    private static NodeFigures.Builder leaderThatLastHeardTheThirdNode(long agoMillis) {
        NodeFigures.Builder figures = ClusterObservations.leads(0, 5, 10).setLeaderClaimMillis(60_000);
        figures.getFollowersBuilder(1).setSinceContactMillis(agoMillis);
        return figures;
    }

    private Signal showing(String key) {
        return new Signal.Snapshot(List.of(server.waitedFor(key, 1)), 1, server.now);
    }

    private void queue(int slot) {
        server.node(slot, new Signal.Events(server.script().queued(7, "k").take(), 0));
    }
}
