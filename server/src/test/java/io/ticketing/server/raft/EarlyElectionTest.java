package io.ticketing.server.raft;

import static io.ticketing.server.raft.NodeReport.NO_TERM;
import static io.ticketing.server.raft.PeerMessages.entry;
import static org.apache.ratis.proto.RaftProtos.RaftPeerRole.FOLLOWER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.server.raft.rpc.NodeFrames;
import io.ticketing.server.raft.rpc.NodeInfo;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The node never times out, so every election here is an early one. Of its four peers, two report that the leader is gone,
 * and one is dead. Each test decides what has become of the leader.
 */
@Tag("slow")
class EarlyElectionTest {
    private static final int LEADER = 4;
    private static final long TERM = 3;
    private static final long LAST_INDEX = 1;

    /** A node needs five rounds of up to twelve requests before it stops waiting for peers that do not agree. */
    private static final int ENOUGH_REQUESTS = 72;

    private RealNode node;

    @BeforeEach
    void startAFollower(@TempDir Path directory) throws IOException {
        node = new RealNode(directory);
        var _ = node.ask(node.messages.append(
                LEADER,
                TERM,
                TermIndex.INITIAL_VALUE,
                LAST_INDEX,
                List.of(node.messages.members(TERM, 0), entry(TERM, LAST_INDEX))));
        report(1, FOLLOWER, TERM, TERM);
        report(2, FOLLOWER, TERM, TERM);
        node.peers.closePort(3);
    }

    @AfterEach
    void stopIt() throws IOException {
        node.close();
    }

    @Test
    void aFollowerElectsWhenItsLeadersPortCloses() throws IOException {
        node.peers.closePort(LEADER);
        node.disconnect();

        awaitElection();
    }

    @Test
    void aFollowerElectsWhenItsLeaderIsBackAsAFollower() throws IOException {
        node.disconnect();
        assertNoElection();

        report(LEADER, FOLLOWER, TERM, NO_TERM);
        awaitElection();
    }

    @Test
    void aRestartedNodeElectsAsSoonAsAMajorityAgrees() throws IOException {
        node.peers.closePort(LEADER);
        report(2, FOLLOWER, TERM, NO_TERM);
        node.restart();
        assertNoElection();

        report(2, FOLLOWER, TERM - 1, TERM);
        awaitElection();
    }

    @ParameterizedTest
    @EnumSource(names = {"LEADER", "CANDIDATE"})
    void aRestartedNodeDisturbsNoLeaderAndNoElectionWhateverOthersReport(RaftPeerRole role) throws IOException {
        report(LEADER, role, TERM, NO_TERM);
        node.restart();

        assertNoElection();
        assertThat(reportedLeaderlessTerm()).isEqualTo(NO_TERM);
    }

    @Test
    void aMemberThatGivesNoStatusMayBeTheLeader() throws IOException {
        node.restart();

        assertNoElection();
    }

    @Test
    void aMemberThatJoinedDuringTheNodesAbsenceMayBeTheLeader() throws IOException {
        node.peers.report(LEADER, status(LEADER, FOLLOWER, TERM, NO_TERM, RealNode.MEMBERS + 1));
        node.restart();

        assertNoElection();
    }

    @Test
    void aNodeThatMissedATermSupportsItsElectionUntilItHearsFromALeader() throws IOException {
        node.peers.closePort(LEADER);
        report(1, FOLLOWER, TERM + 1, TERM + 1);
        node.restart();

        await().pollInSameThread().until(() -> reportedLeaderlessTerm() == TERM + 1);
        assertNoElection();

        await().pollInSameThread().until(() -> {
            var _ = node.ask(
                    node.messages.append(1, TERM + 2, TermIndex.valueOf(TERM, LAST_INDEX), LAST_INDEX, List.of()));
            return reportedLeaderlessTerm() == NO_TERM;
        });
    }

    @Test
    void aSilentNodeIsNotWaitedForOnceItsAnswerIsNoLongerNeeded() throws InterruptedException {
        Iterator<Boolean> isWanted = List.of(true, true, false).iterator();

        assertThat(EarlyElection.awaitWhile(isWanted::next, new CompletableFuture<>()))
                .isEmpty();
        assertThat(isWanted).isExhausted();
    }

    private void awaitElection() {
        await().until(() -> node.peers.receivedRequests().stream()
                .anyMatch(request -> request.getRequestVoteRequest().getCandidateTerm() == TERM + 1));
    }

    private void assertNoElection() {
        int before = node.peers.statusRequests();
        await().until(() -> node.peers.statusRequests() > before + ENOUGH_REQUESTS);
        assertThat(node.status().term()).isEqualTo(TERM);
    }

    private long reportedLeaderlessTerm() throws IOException {
        NodeInfo info = NodeFrames.read(NodeFrames.write(node.ask(node.messages.info())));
        return NodeReport.of(info.report(), 0).orElseThrow().leaderlessTerm();
    }

    private void report(int slot, RaftPeerRole role, long term, long leaderlessTerm) {
        node.peers.report(slot, status(slot, role, term, leaderlessTerm, RealNode.MEMBERS));
    }

    private NodeInfo status(int slot, RaftPeerRole role, long term, long leaderlessTerm, int members) {
        return node.peerStatus(slot, role, TermIndex.valueOf(term, LAST_INDEX), leaderlessTerm, members);
    }
}
