package io.ticketing.server.cluster;

import static io.ticketing.server.cluster.ClusterLoopFixture.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class UncommittedTimeTest {
    private final ClusterLoopFixture node = ClusterLoopFixture.leading();

    @Test
    void anIdleLeaderOwesNothing() {
        node.thread.advanceSeconds(60);

        assertThat(node.loop.uncommittedNanos()).isZero();
    }

    @Test
    void theTimeRunsFromTheFirstRequestAndBeginsAgainWithEachCommit() {
        node.thread.advanceSeconds(60);
        node.acquire("a", 0, 600);
        node.thread.advanceSeconds(20);
        node.acquire("b", 0, 600);
        node.thread.advanceSeconds(20);
        assertThat(node.loop.uncommittedNanos()).isEqualTo(40 * SECOND);

        node.commit();
        node.thread.advanceSeconds(5);
        assertThat(node.loop.uncommittedNanos()).isEqualTo(5 * SECOND);

        node.commitAll();
        node.thread.advanceSeconds(5);
        assertThat(node.loop.uncommittedNanos()).isZero();
    }

    @Test
    void aFailedProposalIsNoCommit() {
        node.acquire("a", 0, 600);
        node.thread.advanceSeconds(20);
        node.fail();
        node.thread.advanceSeconds(20);

        assertThat(node.loop.uncommittedNanos()).isEqualTo(40 * SECOND);
    }

    @Test
    void anElectedNodeCountsFromItsElectionUntilItHasTakenOver() {
        ClusterLoopFixture follower = new ClusterLoopFixture();
        follower.loop.flush();
        follower.thread.advanceSeconds(60);
        follower.loop.execute(follower.loop::elected);
        follower.thread.runTasks();
        follower.thread.advanceSeconds(20);

        assertThat(follower.loop.uncommittedNanos()).isEqualTo(20 * SECOND);
    }
}
