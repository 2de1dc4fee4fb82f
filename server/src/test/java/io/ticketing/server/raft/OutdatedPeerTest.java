package io.ticketing.server.raft;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.server.raft.RaftStatus.Role;
import io.ticketing.server.raft.rpc.NodeInfo;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutdatedPeerTest {
    private static final int OTHERS = RealNode.MEMBERS - 1;

    private RealNode node;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        node = new RealNode(directory);
    }

    @AfterEach
    void stop() throws IOException {
        node.close();
    }

    @Test
    void aNodeStopsAtAnOutdatedOneUntilAMajorityIsUpgraded() {
        node.peers.report(1, outdated(1));
        node.peers.report(2, upgraded(2));

        await().until(() -> !node.failures.isEmpty());
        assertThat(node.failures.peek()).contains("slots [1] run version 0.5.0 or earlier", "Stop those nodes");
    }

    @Test
    @Tag("slow")
    void anOutdatedNodeStopsNoNodeThatHasOnceMetAnUpgradedMajority() {
        node.peers.report(2, upgraded(2));
        node.peers.report(3, upgraded(3));
        awaitWholePoll();

        node.peers.closePort(2);
        node.peers.closePort(3);
        node.peers.report(1, outdated(1));
        awaitWholePoll();

        assertThat(node.failures).isEmpty();
    }

    /** Waits for the rest of the current poll, a whole one, and the start of the next. */
    private void awaitWholePoll() {
        int before = node.peers.statusRequests();
        await().until(() -> node.peers.statusRequests() > before + 2 * OTHERS);
    }

    @Test
    void theVotesOfOutdatedNodesElectNobody() throws IOException {
        IntStream.rangeClosed(1, OTHERS).forEach(slot -> node.peers.report(slot, outdated(slot)));
        node.peers.answer(request -> completedFuture(FakePeers.vote(request, true)));
        var _ = node.ask(node.messages.append(1, 1, TermIndex.INITIAL_VALUE, -1, List.of(PeerMessages.entry(1, 0))));

        var _ = node.ask(node.messages.handOver(1, node.lastEntry()));

        await().until(() ->
                node.peers.receivedRequests().size() >= OTHERS && node.status().role() != Role.CANDIDATE);
        assertThat(node.status().role()).isEqualTo(Role.FOLLOWER);
        assertThat(node.peers.receivedRequests()).allMatch(request -> request.hasRequestVoteRequest());
    }

    @Test
    void anOutdatedNodeConfirmsNoTerm() throws IOException {
        assertThat(PeerStatus.of(upgraded(1), 0, 0).confirmsTerm(1)).isTrue();
        assertThat(PeerStatus.of(outdated(1), 0, 0).confirmsTerm(1)).isFalse();
    }

    private NodeInfo upgraded(int slot) {
        return node.peerStatus(
                slot, RaftPeerRole.FOLLOWER, TermIndex.valueOf(1, 5), NodeReport.NO_TERM, RealNode.MEMBERS);
    }

    private NodeInfo outdated(int slot) {
        return new NodeInfo(upgraded(slot).group(), ByteString.EMPTY);
    }
}
