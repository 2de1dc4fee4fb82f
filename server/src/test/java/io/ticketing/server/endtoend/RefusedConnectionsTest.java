package io.ticketing.server.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.client.ClientOptions;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.observer.proto.ConnectionRefusal;
import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.config.ServerFlags;
import io.ticketing.server.relay.Relay;
import io.ticketing.server.relay.RelayListener;
import io.ticketing.server.relay.RelayOptions;
import io.ticketing.server.relay.RelayRoute;
import io.ticketing.server.relay.RelayedConnection;
import io.ticketing.server.relay.RelayedReply;
import io.ticketing.server.relay.RelayedRequest;
import io.ticketing.testing.TestPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests what a server and a relay report of the connections that they turn away. */
class RefusedConnectionsTest {
    private final Relay relay = new Relay(System::nanoTime);
    private final BlockingQueue<String> seen = new LinkedBlockingQueue<>();

    @AfterEach
    void close() {
        relay.close();
    }

    private final class Reports implements RelayListener {
        @Override
        public void opened(RelayedConnection connection, long atNanos) {}

        @Override
        public void requested(RelayedConnection connection, RelayedRequest request) {}

        @Override
        public void replied(RelayedConnection connection, RelayedReply reply) {}

        @Override
        public void closed(RelayedConnection connection, long atNanos) {}

        @Override
        public void unreachable(int node, long atNanos) {
            seen.add("unreachable");
        }

        @Override
        public void reachable(int node, long atNanos) {
            seen.add("reachable");
        }

        @Override
        public void refused(int node, HostPort client, ConnectionRefusal reason, long atNanos) {
            seen.add(client.host() + " " + reason);
        }
    }

    private HostPort relayTo(HostPort server) throws IOException {
        return relay.open(RelayOptions.plain(List.of(new RelayRoute(0, server.withPort(0), server))), new Reports())
                .getFirst()
                .listen();
    }

    private static List<String> refusalsOf(TestServer server) {
        return server.read(it -> it.figures().recentRefusals(0, 0).stream()
                .map(series -> series.getCount() + " " + series.getHost() + " " + series.getReason())
                .toList());
    }

    @ParameterizedTest
    @EnumSource(WireVersion.class)
    void bothReportAWrongTokenWithItsHost(WireVersion wire) throws Exception {
        try (TestServer server = TestServer.start(
                        ServerFlags.NONE, Map.of("TICKETING_CLIENT_TOKEN", "a token of sixteen bytes"));
                var _ = NettyTicketingClient.open(ClientOptions.to(relayTo(server.address(wire)))
                        .withClientToken(ClientToken.of("the token of another server")))) {
            assertThat(seen.poll(1, TimeUnit.MINUTES)).isEqualTo("127.0.0.1 CONNECTION_REFUSAL_TOKEN");
            assertThat(refusalsOf(server)).containsExactly("1 127.0.0.1 CONNECTION_REFUSAL_TOKEN");
        }
    }

    @Test
    void aProbeIsNoRefusalAndAnotherProtocolIsNoWrongToken() throws Exception {
        try (TestServer server = TestServer.start();
                RawSocket probe = RawSocket.open(server.address(WireVersion.V0_3));
                RawSocket browser = RawSocket.open(server.address(WireVersion.V0_3))) {
            probe.readLine();
            probe.endOutput();
            probe.expectClose();
            browser.readLine();
            browser.send("GET / HTTP/1.1\r\n").expect(Frames.error("auth_failed"));

            assertThat(refusalsOf(server)).containsExactly("1 127.0.0.1 CONNECTION_REFUSAL_MALFORMED");
        }
    }

    @Test
    void theRelayNoticesWithoutAClientThatItsServerIsBack() throws Exception {
        HostPort address = TestPorts.next();
        try (RawSocket _ = RawSocket.open(relayTo(address))) {
            assertThat(seen.poll(1, TimeUnit.MINUTES)).isEqualTo("unreachable");
        }
        try (ServerSocket back = new ServerSocket(address.port(), 1, InetAddress.getLoopbackAddress())) {
            assertThat(seen.poll(1, TimeUnit.MINUTES)).isEqualTo("reachable");
            try (RawSocket probe = new RawSocket(back.accept())) {
                probe.expectClose();
            }
        }
    }
}
