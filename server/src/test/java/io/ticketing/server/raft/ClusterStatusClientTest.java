package io.ticketing.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.protocol.HostPort;
import io.ticketing.server.raft.rpc.PeerMap;
import io.ticketing.server.raft.rpc.PeerSecurity;
import io.ticketing.testing.TestPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.RaftGroupId;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ClusterStatusClientTest {
    private final HostPort address = TestPorts.next();

    @AutoClose
    private final PeerMap peers = new PeerMap(List.of(RaftPeers.peer(0, address)), false, new PeerSecurity.None());

    private final ClusterStatusClient client = new ClusterStatusClient(peers, RaftGroupId.randomId(), () -> 0);

    @Test
    void aPortWhereNothingListensIsClosed() {
        assertThat(client.pollRunning(List.of(0)).join()).contains(ClusterStatus.EMPTY);
    }

    @Test
    @Tag("slow")
    void thePortOfANodeThatIsPausedIsNotClosed() throws IOException {
        try (ServerSocket _ = listening()) {
            assertThat(client.pollRunning(List.of(0)).join()).isEmpty();
        }
    }

    @Test
    void behindAProxyThatEndsTheConnectionThePortIsClosed() throws IOException {
        try (ServerSocket proxy = listening()) {
            CompletableFuture<Optional<ClusterStatus>> running = client.pollRunning(List.of(0));
            proxy.accept().close();

            assertThat(running.join()).contains(ClusterStatus.EMPTY);
        }
    }

    private ServerSocket listening() throws IOException {
        return new ServerSocket(address.port(), 1, InetAddress.getByName(address.host()));
    }
}
