package io.ticketing.app.system.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.config.TlsFiles;
import io.ticketing.testing.FaultyProxy;
import io.ticketing.testing.Transfer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests slow handshakes, because the published Rust client 0.4.0 never reconnects after anything that it takes for a
 * refusal.
 */
@Tag("failures")
final class SlowHandshakeInteropTest {
    /** The number of connections that the published Rust client opens to a single server. */
    private static final int CONNECTIONS = 2;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aClientWhoseHandshakeTookTooLongComesBack(boolean hasTls, @TempDir Path directory) throws Exception {
        RustClient.build();
        Optional<TlsFiles> tls = hasTls ? Optional.of(ManualCertificates.makeIn(directory)) : Optional.empty();
        try (SingleServer server = new SingleServer(WireVersion.V0_4, tls);
                FaultyProxy proxy = FaultyProxy.to(
                        server.address(),
                        Transfer.PLAIN,
                        sendToFirstConnections(bytesSentToSilentPeer(server.address())))) {
            Map<String, String> environment = tls.map(
                            files -> Map.of("TLS_CA", files.certificate().toString()))
                    .orElse(Map.of());
            assertThat(Run.of(
                                    120,
                                    environment,
                                    RustClient.PROGRAM,
                                    "once",
                                    proxy.address().toString())
                            .output())
                    .contains("granted and released");
        }
    }

    /**
     * Returns what the server sends to a silent peer. A client finds these bytes in its socket after its machine was
     * paused.
     */
    private static byte[] bytesSentToSilentPeer(HostPort server) throws IOException {
        try (Socket socket = new Socket(server.host(), server.port())) {
            socket.setSoTimeout(60_000);
            return socket.getInputStream().readAllBytes();
        }
    }

    /** Sends these bytes to the first connections and closes them. Later connections get the server's real replies. */
    private static Transfer sendToFirstConnections(byte[] bytes) {
        AtomicInteger connections = new AtomicInteger();
        return (from, to) ->
                (connections.incrementAndGet() <= CONNECTIONS ? new ByteArrayInputStream(bytes) : from).transferTo(to);
    }
}
