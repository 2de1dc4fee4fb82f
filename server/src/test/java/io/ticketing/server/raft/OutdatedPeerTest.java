package io.ticketing.server.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.server.raft.rpc.NodeInfo;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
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
    void anOutdatedNodeDoesNotStopAnUpgradedMajority() throws IOException {
        node.stop();
        node.peers.report(1, outdated(1));
        node.peers.report(2, upgraded(2));
        node.peers.report(3, upgraded(3));
        int before = node.peers.statusRequests();
        node.restart();

        await("the second poll").until(() -> node.peers.statusRequests() > before + OTHERS);
        assertThat(node.failures).isEmpty();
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
