package io.ticketing.app.learn.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.learn.simulation.NodeAction;
import io.ticketing.app.learn.simulation.SentRequest;
import io.ticketing.app.learn.simulation.StepOutcome;
import io.ticketing.app.learn.simulation.scene.Content;
import io.ticketing.app.learn.simulation.scene.NodeState;
import io.ticketing.app.learn.simulation.scene.ScenarioKey;
import io.ticketing.protocol.Key;
import java.util.List;
import org.junit.jupiter.api.Test;

class VirtualClusterTest {
    private static final long SECOND = ClusterFixture.SECOND;

    private final ClusterFixture run = new ClusterFixture();
    private final VirtualCluster cluster = run.cluster;

    @Test
    void aGrantTakesOneRoundOfAppendsAndAnIdleClusterShowsNoMessages() {
        assertThat(run.answersTo(run.acquire(0, "ada", 0, 30))).containsExactly(StepOutcome.GRANTED);
        cluster.pass(20 * SECOND);

        assertThat(run.shown)
                .containsExactly("APPEND DELIVERED", "APPEND DELIVERED", "APPENDED DELIVERED", "APPENDED DELIVERED");
    }

    @Test
    void aFollowerNamesTheLeaderUntilItHasLostTouch() {
        assertThat(run.answersTo(run.acquire(2, "ada", 0, 30))).containsExactly(new Content.Moved(0));
        cluster.apply(NodeAction.CUT_OFF, 2);
        cluster.pass(60 * SECOND);
        assertThat(run.answersTo(run.acquire(2, "ada", 0, 30))).containsExactly(Content.Plain.NO_LEADER);
        cluster.apply(NodeAction.RECONNECT, 2);

        assertThat(run.answersTo(run.acquire(2, "ada", 0, 30))).containsExactly(new Content.Moved(0));
        assertThat(cluster.nodes()).extracting(NodeState::term).containsOnly(1L);
    }

    @Test
    void aFailoverKeepsHolderTokenAndLeaseButNotTheQueue() {
        run.acquire(0, "ada", 0, 30);
        SentRequest waiting = run.acquire(0, "ben", 60, 30);
        run.shown.clear();
        cluster.apply(NodeAction.CRASH, 0);
        cluster.pass(SECOND);

        assertThat(run.shown)
                .containsExactly("CRASHED", "REQUEST_VOTE LOST", "REQUEST_VOTE DELIVERED", "VOTE DELIVERED", "ELECTED");
        assertThat(cluster.keys())
                .containsExactly(
                        new ScenarioKey(Key.of("account"), "ada", 1, 30 * SECOND, 29 * SECOND, false, List.of()));
        assertThat(run.answersTo(waiting)).isEmpty();
    }

    @Test
    void aNodeThatMissedAGrantIsNotElectedAndLearnsItsAge() {
        cluster.apply(NodeAction.CRASH, 1);
        run.acquire(0, "ada", 0, 30);
        cluster.apply(NodeAction.CRASH, 0);
        cluster.pass(9 * SECOND);
        assertThat(run.leaders()).isEmpty();
        cluster.apply(NodeAction.RESTART, 1);
        cluster.pass(SECOND);

        assertThat(run.leaders()).containsExactly(2);
        assertThat(cluster.nodes().get(1).committed())
                .extracting(ScenarioKey::leaseLeftNanos)
                .containsExactly(20 * SECOND);
    }

    @Test
    void theGrantOfACutOffLeaderIsDiscardedWhenItMeetsItsSuccessor() {
        cluster.apply(NodeAction.CUT_OFF, 0);
        SentRequest inDoubt = run.acquire(0, "ada", 0, 30);
        assertThat(cluster.keys()).isEmpty();
        cluster.pass(SECOND);
        run.acquire(1, "ben", 0, 30);
        assertThat(run.leaders()).containsExactly(0, 1);
        assertThat(cluster.nodes().getFirst().uncommitted())
                .extracting(ScenarioKey::holder)
                .containsExactly("ada");
        cluster.apply(NodeAction.RECONNECT, 0);

        assertThat(run.answersTo(inDoubt)).containsExactly(new Content.Moved(1));
        assertThat(cluster.nodes())
                .flatExtracting(NodeState::committed)
                .extracting(ScenarioKey::holder)
                .containsExactly("ben", "ben", "ben");
    }

    @Test
    void anIndeterminateGrantIsTakenBackByTheNodeThatRemembersIt() {
        cluster.apply(NodeAction.CRASH, 1);
        cluster.apply(NodeAction.CRASH, 2);
        run.acquire(0, "ada", 0, 30);
        cluster.pass(12 * SECOND);
        cluster.apply(NodeAction.RESTART, 1);
        cluster.pass(SECOND);

        assertThat(run.answersTo(run.acquire(0, "ben", 0, 30))).containsExactly(StepOutcome.GRANTED);
    }

    @Test
    void anIndeterminateGrantCanStillBeCommitted() {
        cluster.apply(NodeAction.CRASH, 1);
        cluster.apply(NodeAction.CRASH, 2);
        SentRequest inDoubt = run.acquire(0, "ada", 0, 30);
        cluster.pass(12 * SECOND);
        cluster.apply(NodeAction.CRASH, 0);
        cluster.apply(NodeAction.RESTART, 0);
        cluster.apply(NodeAction.RESTART, 1);
        cluster.pass(SECOND);

        assertThat(run.answersTo(inDoubt)).containsExactly(Content.Plain.INDETERMINATE);
        assertThat(cluster.keys()).extracting(ScenarioKey::holder).containsExactly("ada");
    }

    @Test
    void aRequestAfterManyRepliesIsAnsweredInItsOwnStep() {
        run.acquire(0, "ada", 0, 30);
        List.of("ben", "cy", "di", "ed").forEach(actor -> run.acquire(0, actor, 1, 30));
        cluster.pass(SECOND);

        assertThat(run.answersTo(run.release(0, "ada", 1))).containsExactly(StepOutcome.RELEASED);
    }
}
