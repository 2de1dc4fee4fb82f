package io.ticketing.server.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.net.ClientStage;
import io.ticketing.server.net.FileHandles;
import io.ticketing.server.relay.Relay;
import io.ticketing.server.relay.RelayOptions;
import io.ticketing.server.relay.RelayRoute;
import io.ticketing.server.relay.table.RelayTable;
import io.ticketing.tls.ClientTls;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests a full client port while a program on the operator's own host goes on leaking connections. */
class LeakedConnectionsTest {
    private static final int LIMIT = 2;
    private static final int SPARE = 256;
    private static final int LEAVING = 32;

    private final List<RawSocket> sockets = new ArrayList<>();
    private final Relay relay = new Relay(System::nanoTime);
    private TestServer server;

    @BeforeAll
    static void requireFiles() {
        assumeTrue(
                FileHandles.ofThisProcess().relayedSpareSeats() == SPARE,
                "The test needs 5,000 open files; raise the limit with ulimit -n.");
    }

    @AfterEach
    void close() {
        sockets.forEach(RawSocket::close);
        relay.close();
        server.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"HANDSHAKE", "IDLE", "WAITING"})
    void anOperatorGetsIntoAServer(ClientStage leaked) throws IOException {
        server = TestServer.start(new LockLimits(1_000, 1_000, 1_000, LIMIT, 10));

        releasePast(leaked, server.address(WireVersion.V0_4));

        assertThat((long) server.read(it -> it.figures().refusedCount())).isGreaterThan(100);
    }

    @ParameterizedTest
    @EnumSource(names = "WAITING")
    void anOperatorGetsThroughARelay(ClientStage leaked) throws IOException {
        server = TestServer.start();
        HostPort direct = server.address(WireVersion.V0_4);
        List<RelayRoute> routes = List.of(new RelayRoute(0, direct.withPort(0), direct));
        RelayOptions options = new RelayOptions(routes, Optional.empty(), new ClientTls.Off(), LIMIT);

        releasePast(
                leaked,
                relay.open(options, RelayTable.of(relay, routes, System::nanoTime))
                        .getFirst()
                        .listen());
    }

    @ParameterizedTest
    @EnumSource(names = {"HANDSHAKE", "IDLE"})
    @Tag("long")
    void anOperatorGetsThroughARelayPastQuietConnections(ClientStage leaked) throws IOException {
        anOperatorGetsThroughARelay(leaked);
    }

    private void releasePast(ClientStage leaked, HostPort address) throws IOException {
        RawSocket stuck = keep(RawSocket.connected04(address));
        stuck.exchange(Frames04.acquire(1, 0, 250, "stuck"), Frames04.granted(1, 1));
        leak(LIMIT, leaked, address);
        RawSocket lateHolder = keep(RawSocket.connected04(address));
        lateHolder.exchange(Frames04.acquire(1, 0, 250, "a"), Frames04.granted(1, 2));
        stuck.exchange(Frames04.acquire(2, 0, 250, "b"), Frames04.granted(2, 3));
        leak(SPARE, leaked, address);

        RawSocket operator = keep(RawSocket.open(address));
        byte[] hello = operator.read(28);
        leak(100, leaked, address);
        operator.exchange(RawSocket.answerTo(hello), new byte[] {1});
        leak(100, leaked, address);
        operator.exchange(Frames04.release(1, 3, "b"), Frames04.released(1));

        await().until(() -> server.read(it -> it.figures().openCount()) <= LIMIT + SPARE + LEAVING);
        lateHolder.exchange(Frames04.release(2, 2, "a"), Frames04.released(2));
        stuck.exchange(Frames04.release(3, 1, "stuck"), Frames04.released(3));
    }

    private void leak(int count, ClientStage stage, HostPort address) throws IOException {
        for (int i = 0; i < count; i++) {
            if (stage == ClientStage.HANDSHAKE) {
                keep(RawSocket.open(address)).read(28);
            } else if (stage == ClientStage.IDLE) {
                keep(RawSocket.connected04(address));
            } else {
                keep(RawSocket.connected04(address)).send(Frames04.acquire(1, 250, 250, "stuck"));
            }
        }
    }

    private RawSocket keep(RawSocket socket) {
        sockets.add(socket);
        return socket;
    }
}
