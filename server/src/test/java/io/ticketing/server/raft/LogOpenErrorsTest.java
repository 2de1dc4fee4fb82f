package io.ticketing.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.server.StartOutcome;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.config.ConfigOutcome;
import io.ticketing.server.config.ServerConfig;
import io.ticketing.server.config.ServerConfigReader;
import io.ticketing.server.config.ServerFlags;
import io.ticketing.server.config.ServerSettings;
import io.ticketing.server.net.TransientStartException;
import io.ticketing.testing.TestPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests a node whose address does not belong to this machine. Its peers are local ports on which nothing listens. */
class LogOpenErrorsTest {
    private final int clientPort = TestPorts.next().port();
    private final int raftPort = TestPorts.next().port();

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"node-0.invalid, cannot be resolved", "192.0.2.1, no such address"})
    void anUnavailableAddressIsTransientAndDoesNotAdviseDiscardingData(String host, String reason) {
        ServerFlags flags = ServerFlags.NONE.with(ServerSettings.LISTEN, "0.3=127.0.0.1:0");

        assertThat(TicketingServer.start(nodeAt(host, flags)))
                .isInstanceOfSatisfying(StartOutcome.Failed.class, failed -> {
                    assertThat(failed.isTransient()).isTrue();
                    assertThat(failed.problem())
                            .contains("the raft port", host, reason, "--raft-listen")
                            .doesNotContain("damage", "away", "data");
                });
    }

    @Test
    void aNodeBehindNatListensOnItsConfiguredBindAddress() throws IOException {
        ServerFlags flags = ServerFlags.NONE
                .with(ServerSettings.LISTEN, "0.3=127.0.0.1:0")
                .with(ServerSettings.RAFT_LISTEN, "127.0.0.1");

        try (TicketingServer _ = ((StartOutcome.Started) TicketingServer.start(nodeAt("192.0.2.1", flags))).server();
                Socket peer = new Socket(InetAddress.getLoopbackAddress(), raftPort)) {
            assertThat(peer.isConnected()).isTrue();
        }
    }

    @Test
    void anUnknownFailureAdvisesKeepingTheData() {
        IOException failure = LogOpenErrors.of(
                nodeAt("127.0.0.1", ServerFlags.NONE).cluster().orElseThrow(),
                new IllegalStateException(new FileSystemException("log_0-7", null, "Too many open files")));

        assertThat(failure)
                .isInstanceOf(TransientStartException.class)
                .hasMessageContainingAll("Too many open files", "keep the data")
                .hasMessageNotContaining("away");
    }

    @Test
    void aMissingPermissionNamesTheFileAndNotTheDisk() {
        AccessDeniedException denied = new AccessDeniedException("log_0-7");
        ClusterConfig cluster = nodeAt("127.0.0.1", ServerFlags.NONE).cluster().orElseThrow();

        assertThat(List.of(
                        LogOpenErrors.of(cluster, new IllegalStateException(denied)),
                        LogOpenErrors.ofUnwritableDisk(cluster, denied)))
                .allSatisfy(failure -> assertThat(failure)
                        .hasMessageContaining("may not read or write log_0-7")
                        .hasMessageNotContaining("disk"));
    }

    private ServerConfig nodeAt(String host, ServerFlags flags) {
        String self = host + ":" + clientPort;
        ConfigOutcome outcome = ServerConfigReader.read(
                Optional.empty(),
                Map.of("TICKETING_CLIENT_TOKEN", "secret"),
                flags.with(ServerSettings.SELF, self)
                        .with(ServerSettings.PEERS, self + ",127.0.0.1:1,127.0.0.1:2")
                        .with(
                                ServerSettings.RAFT,
                                host + ":" + raftPort + "," + TestPorts.next() + "," + TestPorts.next())
                        .with(ServerSettings.OBSERVER, "off")
                        .with(ServerSettings.DATA_DIRECTORY, directory.toString()));
        assertThat(outcome).isInstanceOf(ConfigOutcome.Valid.class);
        return ((ConfigOutcome.Valid) outcome).config();
    }
}
