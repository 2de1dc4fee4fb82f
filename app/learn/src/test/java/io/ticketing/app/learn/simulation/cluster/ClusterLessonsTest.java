package io.ticketing.app.learn.simulation.cluster;

import static io.ticketing.app.learn.simulation.scene.NodeState.Role.DOWN;
import static io.ticketing.app.learn.simulation.scene.NodeState.Role.FOLLOWER;
import static io.ticketing.app.learn.simulation.scene.NodeState.Role.LEADER;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.learn.lessons.read.ReadOutcome;
import io.ticketing.app.learn.lessons.read.ScenarioFiles;
import io.ticketing.app.learn.lessons.run.ScenarioRun;
import io.ticketing.app.learn.simulation.scene.Content;
import io.ticketing.app.learn.simulation.scene.NodeState;
import io.ticketing.app.learn.simulation.scene.ScenarioKey;
import io.ticketing.app.learn.simulation.scene.SceneState;
import org.junit.jupiter.api.Test;

/** Checks that the scenes of the cluster lessons show what their answers say. */
class ClusterLessonsTest {
    private static final String FAILOVER = "lesson-14-failover";
    private static final String CUT_OFF = "lesson-15-cut-off-leader";

    @Test
    void theFailoverShowsWhatItSays() {
        ScenarioKey afterCrash = sceneAt(FAILOVER, "Ben loses his place").keys().getFirst();
        assertThat(afterCrash.holder()).isEqualTo("ada");
        assertThat(afterCrash.waiters()).isEmpty();
        assertThat(sceneAt(FAILOVER, "leads in term 2").nodes())
                .extracting(NodeState::role)
                .containsExactly(DOWN, LEADER, FOLLOWER);
        assertThat(sceneAt(FAILOVER, "tells Ben").clients().getLast().lastReply())
                .contains(new Content.Moved(1));
        assertThat(sceneAt(FAILOVER, "returns as a follower").nodes())
                .flatExtracting(NodeState::committed)
                .extracting(ScenarioKey::fencingToken)
                .containsExactly(2L, 2L, 2L);
    }

    @Test
    void theCutOffLeaderShowsWhatItSays() {
        assertThat(sceneAt(CUT_OFF, "two nodes believe").nodes())
                .extracting(NodeState::role)
                .containsExactly(LEADER, LEADER, FOLLOWER);

        SceneState inDoubt = sceneAt(CUT_OFF, "steps down");
        assertThat(inDoubt.nodes().getFirst().role()).isEqualTo(FOLLOWER);
        assertThat(inDoubt.nodes().getFirst().uncommitted())
                .extracting(ScenarioKey::holder)
                .containsExactly("ada");
        assertThat(inDoubt.clients().getFirst().lastReply()).isEmpty();

        SceneState repaired = sceneAt(CUT_OFF, "discards");
        assertThat(repaired.nodes().getFirst().uncommitted()).isEmpty();
        assertThat(repaired.clients().getFirst().lastReply()).contains(new Content.Moved(1));
    }

    private static SceneState sceneAt(String lesson, String partOfAnswer) {
        return ScenarioRun.reportsOf(((ReadOutcome.Valid) ScenarioFiles.read(lesson)).scenario()).stream()
                .filter(report -> report.step().note().say().contains(partOfAnswer))
                .map(report -> report.transitions().getLast().after())
                .findFirst()
                .orElseThrow();
    }
}
