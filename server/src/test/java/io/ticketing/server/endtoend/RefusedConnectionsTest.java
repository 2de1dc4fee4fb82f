package io.ticketing.server.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.client.ClientOptions;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.observer.proto.ConnectionRefusal;
import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.config.ServerFlags;
import io.ticketing.server.config.ServerSettings;
import io.ticketing.server.config.TlsFiles;
import io.ticketing.server.net.FileHandles;
import io.ticketing.server.net.ServerTls;
import io.ticketing.server.relay.Relay;
import io.ticketing.server.relay.RelayListener;
import io.ticketing.server.relay.RelayOptions;
import io.ticketing.server.relay.RelayRoute;
import io.ticketing.server.relay.RelayedConnection;
import io.ticketing.server.relay.RelayedReply;
import io.ticketing.server.relay.RelayedRequest;
import io.ticketing.server.tls.Pki;
import io.ticketing.testing.TestPorts;
import io.ticketing.tls.ClientTls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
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
        return relayTo(server, Optional.empty(), RelayOptions.DEFAULT_MAX_CONNECTIONS);
    }

    private HostPort relayTo(HostPort server, Optional<ServerTls> tls, int maxConnections) throws IOException {
        List<RelayRoute> routes = List.of(new RelayRoute(0, server.withPort(0), server));
        return relay.open(new RelayOptions(routes, tls, new ClientTls.Off(), maxConnections), new Reports())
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

    @Test
    void bothReportTheirLimit() throws Exception {
        try (TestServer server = TestServer.start(ServerFlags.NONE.with(ServerSettings.CONNECTIONS, "1"), Map.of())) {
            HostPort relayed = relayTo(server.address(WireVersion.V0_4), Optional.empty(), 1);
            FileHandles handles = FileHandles.ofThisProcess();

            overfill(server.address(WireVersion.V0_4), 1 + handles.spareSeats());
            assertThat(refusalsOf(server)).containsExactly("1 127.0.0.1 CONNECTION_REFUSAL_LIMIT");
            server.awaitConnections(0);
            overfill(relayed, 1 + handles.relayedSpareSeats());
            assertThat(seen.poll(1, TimeUnit.MINUTES)).isEqualTo("127.0.0.1 CONNECTION_REFUSAL_LIMIT");
        }
    }

    /** Opens one connection more than there are seats, which closes the first one on a spare seat. */
    private static void overfill(HostPort address, int seats) throws IOException {
        List<RawSocket> open = new ArrayList<>();
        try {
            while (open.size() <= seats) {
                open.add(RawSocket.connected04(address));
            }
            open.get(1).expectClose();
        } finally {
            open.forEach(RawSocket::close);
        }
    }

    @Test
    void bothReportAFailedTlsHandshakeButNoProbe(@TempDir Path directory) throws Exception {
        Pki pki = new Pki(directory);
        TlsFiles files = pki.write("node", pki.issue(Pki.ofLoopback()));
        ServerFlags flags = ServerFlags.NONE
                .with(ServerSettings.TLS_CERTIFICATE, files.certificate().toString())
                .with(ServerSettings.TLS_KEY, files.key().toString());
        try (TestServer server = TestServer.start(flags, Map.of());
                TestServer plain = TestServer.start();
                ServerTls tls = ServerTls.open(files)) {
            for (HostPort address : List.of(
                    server.address(WireVersion.V0_4), relayTo(plain.address(WireVersion.V0_4), Optional.of(tls), 10))) {
                sendAndAwaitClose(address, "");
                sendAndAwaitClose(address, "GET / HTTP/1.1\r\n");
            }

            await().untilAsserted(() -> assertThat(seen).containsExactly("127.0.0.1 CONNECTION_REFUSAL_TLS"));
            assertThat(refusalsOf(server)).containsExactly("1 127.0.0.1 CONNECTION_REFUSAL_TLS");
        }
    }

    private static void sendAndAwaitClose(HostPort address, String text) throws IOException {
        try (Socket socket = new Socket(address.host(), address.port())) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
            socket.shutdownOutput();
            var _ = socket.getInputStream().readAllBytes();
        }
    }
}
