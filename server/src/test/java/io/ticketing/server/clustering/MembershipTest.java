package io.ticketing.server.clustering;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.observer.proto.FollowerLag;
import io.ticketing.server.StartOutcome;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.ServerConfig;
import io.ticketing.server.raft.ClusterAdmin;
import io.ticketing.server.raft.Member;
import io.ticketing.server.raft.MembershipOutcome;
import io.ticketing.server.raft.RaftStatus.Role;
import io.ticketing.testing.TestPorts;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests leadership transfers and the permanent replacement of nodes. */
@Tag("clusters")
final class MembershipTest {
    private static final MembershipOutcome DONE = new MembershipOutcome.Done();

    @TempDir
    private Path directory;

    private TestCluster cluster;
    private ClusterAdmin admin;

    @BeforeEach
    void startThreeNodes() throws Exception {
        cluster = TestCluster.start(directory);
        cluster.awaitLeader();
        admin = ClusterAdmin.of(cluster.placeOf(0));
    }

    @AfterEach
    void stopThem() {
        admin.close();
        cluster.close();
    }

    @Test
    void theNodesAreListedAsTheClusterHasThem() {
        int leader = cluster.awaitLeader();

        assertThat(admin.list().members()).extracting(Member::slot).containsExactly(0, 1, 2);
        assertThat(admin.list().members().get(leader).role()).contains(Role.LEADER);
    }

    @Test
    void aNodeIsReplacedByAnEmptyNodeThatCatchesUp() {
        int replaced = follower();
        cluster.acquire("before");

        assertThat(admin.remove(replaced)).isEqualTo(DONE);
        assertThat(cluster.awaitEnd(replaced)).startsWith("This node was removed from its cluster.");
        cluster.acquire("between");
        cluster.startSuccessor(replaced);
        assertThat(admin.add(replaced, cluster.raftAddress(replaced))).isEqualTo(DONE);

        cluster.awaitAgreement();
        assertThat(cluster.<Integer>onLoop(
                        replaced, server -> server.loop().state().keyCount()))
                .isEqualTo(2);
    }

    @Test
    void anElectionDoesNotResetTheLastContactOfADeadNode() {
        int dead = follower();
        cluster.stop(dead);
        await().atMost(TestCluster.PATIENCE).until(() -> silenceMillis(dead) > 4_000);

        int leader = cluster.awaitLeader();
        int other = IntStream.range(0, TestCluster.SIZE)
                .filter(slot -> slot != dead && slot != leader)
                .findFirst()
                .orElseThrow();
        assertThat(admin.transferTo(other)).isEqualTo(DONE);

        assertThat(silenceMillis(dead)).isGreaterThan(3_000);
    }

    private long silenceMillis(int slot) {
        return cluster.figures(cluster.awaitLeader()).getFollowersList().stream()
                .filter(follower -> follower.getSlot() == slot)
                .mapToLong(FollowerLag::getSinceContactMillis)
                .sum();
    }

    @Test
    void anUnreachableClusterIsReported() {
        cluster.stopAll();

        assertThat(admin.list().members()).isEmpty();
        assertThat(admin.remove(1)).isInstanceOf(MembershipOutcome.Failed.class);
    }

    @Test
    void aRemovedLeaderStopsWithAMessageAndDoesNotRestart() {
        int leader = cluster.awaitLeader();

        assertThat(admin.remove(leader)).isEqualTo(DONE);

        String why = cluster.awaitEnd(leader);
        assertThat(why).startsWith("This node was removed from its cluster.");
        assertThat(TicketingServer.start(cluster.configOf(leader))).isEqualTo(new StartOutcome.Failed(why, false));
        cluster.awaitPage(cluster.awaitLeader(), "/health/ready", "fewer than 3 members");
    }

    @Test
    void aDeadNodeIsReplacedAtANewAddressWhileTheOthersRunAndTyposChangeNothing() {
        int dead = follower();
        int alive = (dead + 1) % TestCluster.SIZE;
        long token = cluster.acquire("before");
        ServerConfig old = cluster.onFreePorts(dead);
        assertRefused(admin.add(alive, cluster.raftAddress(alive)), "members remove");
        cluster.stop(dead);
        assertRefused(admin.remove(alive), "the cluster would stop");
        assertRefused(admin.transferTo(dead), "does not answer");
        assertThat(admin.remove(dead)).isEqualTo(DONE);
        cluster.changeRaftAddress(dead);
        cluster.startSuccessor(dead);

        assertRefused(admin.add(dead, TestPorts.next()), "No node of this cluster answers at");
        assertRefused(admin.add(3, cluster.raftAddress(alive)), "has slot " + alive + ", not 3");
        assertRefused(admin.add(7, cluster.raftAddress(dead)), "A slot must be 0 to 4");
        assertRefused(admin.remove(4), "no node at slot 4");
        assertThat(admin.list().members()).hasSize(2);
        assertThat(admin.add(dead, cluster.raftAddress(dead))).isEqualTo(DONE);

        cluster.awaitVoters();
        assertThat(admin.transferTo(dead)).isEqualTo(DONE);
        assertThat(cluster.holder(dead, "before").orElseThrow().fencingToken()).isEqualTo(token);
        assertThat(admin.transferTo(alive)).isEqualTo(DONE);
        try (TicketingServer revived = ((StartOutcome.Started) TicketingServer.start(old)).server()) {
            assertThat(revived.broken())
                    .succeedsWithin(TestCluster.PATIENCE)
                    .asString()
                    .startsWith("This node was replaced by the node at " + cluster.raftAddress(dead));
        }
    }

    @Test
    void portsThatWereChangedOnAllNodesTakeEffect() {
        long before = cluster.acquire("before");
        cluster.stopAll();
        IntStream.range(0, TestCluster.SIZE).forEach(cluster::changeRaftAddress);
        cluster.startAll();

        assertThat(cluster.acquire("after")).isGreaterThan(before);
        cluster.awaitVoters();
    }

    private int follower() {
        return (cluster.awaitLeader() + 1) % TestCluster.SIZE;
    }

    private static void assertRefused(MembershipOutcome outcome, String words) {
        assertThat(outcome)
                .isInstanceOfSatisfying(
                        MembershipOutcome.Failed.class,
                        failed -> assertThat(failed.problem().toString()).contains(words));
    }
}
