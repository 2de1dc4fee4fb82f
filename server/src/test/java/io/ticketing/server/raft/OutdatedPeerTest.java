package io.ticketing.server.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.server.raft.rpc.NodeInfo;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutdatedPeerTest {
    @Test
    void aNodeThatStartsBesideAnOutdatedOneStops(@TempDir Path directory) throws IOException {
        try (RealNode node = new RealNode(directory)) {
            NodeInfo leader = node.peerStatus(
                    1, RaftPeerRole.LEADER, TermIndex.valueOf(1, 5), NodeReport.NO_TERM, RealNode.MEMBERS);
            node.peers.report(1, new NodeInfo(leader.group(), ByteString.EMPTY));
            node.restart();

            await().until(() -> !node.failures.isEmpty());
            assertThat(node.failures.peek()).contains("slots [1] run version 0.5.0 or earlier", "Stop all of them");
        }
    }
}
