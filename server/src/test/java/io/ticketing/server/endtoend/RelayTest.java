package io.ticketing.server.endtoend;

import static io.ticketing.server.endtoend.Frames.acquire;
import static io.ticketing.server.endtoend.Frames.all;
import static io.ticketing.server.endtoend.Frames.granted;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.ClientOptions;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.config.ServerFlags;
import io.ticketing.server.config.ServerSettings;
import io.ticketing.server.config.TlsFiles;
import io.ticketing.server.net.ServerTls;
import io.ticketing.server.relay.Relay;
import io.ticketing.server.relay.RelayListener;
import io.ticketing.server.relay.RelayOptions;
import io.ticketing.server.relay.RelayRoute;
import io.ticketing.server.relay.RelayedConnection;
import io.ticketing.server.relay.RelayedReply;
import io.ticketing.server.relay.RelayedRequest;
import io.ticketing.server.relay.ReplyGate;
import io.ticketing.server.tls.Pki;
import io.ticketing.tls.ClientTls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the relay in front of a real server, and in front of a socket on which the test plays the server. */
class RelayTest {
    private static final HostPort ANY = new HostPort("127.0.0.1", 0);
    private static final Duration LATE = Duration.ofMillis(100);

    private final Relay relay = new Relay(System::nanoTime);
    private final ServerSocket fakeServer = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
    private final HostPort fakeAddress = ANY.withPort(fakeServer.getLocalPort());
    private final Recorder seen = new Recorder();

    RelayTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        relay.close();
        fakeServer.close();
    }

    private static class Recorder implements RelayListener {
        final BlockingQueue<String> lines = new LinkedBlockingQueue<>();
        final BlockingQueue<RelayedConnection> connections = new LinkedBlockingQueue<>();

        @Override
        public void opened(RelayedConnection connection, long atNanos) {
            connections.add(connection);
            lines.add("opened " + connection.wire().label());
        }

        @Override
        public void requested(RelayedConnection connection, RelayedRequest request) {
            lines.add(describe(request));
        }

        @Override
        public void replied(RelayedConnection connection, RelayedReply reply) {
            lines.add(
                    switch (reply) {
                        case RelayedReply.Answer answer -> answer.outcome() + " " + describe(answer.request());
                        case RelayedReply.Redirect redirect -> "redirect " + redirect.leader();
                        case RelayedReply.LeaderChange change -> "leader " + change.leader();
                        case RelayedReply.Unavailable _ -> "unavailable";
                    });
        }

        @Override
        public void closed(RelayedConnection connection, long atNanos) {
            lines.add("closed");
        }

        private static String describe(RelayedRequest request) {
            return switch (request) {
                case RelayedRequest.Acquire acquire ->
                    "acquire " + acquire.keys().keys() + " " + acquire.waitSeconds();
                case RelayedRequest.Release release ->
                    "release " + release.keys().keys();
            };
        }

        void expect(String... expected) throws InterruptedException {
            for (String line : expected) {
                assertThat(lines.poll(1, TimeUnit.MINUTES)).isEqualTo(line);
            }
        }
    }

    private static RelayOptions to(HostPort server) {
        return RelayOptions.plain(List.of(new RelayRoute(0, ANY, server)));
    }

    private HostPort open(HostPort server) throws IOException {
        return relay.open(to(server), seen).getFirst().listen();
    }

    private RawSocket accept() throws IOException {
        var socket = fakeServer.accept();
        socket.setSoTimeout(60_000);
        socket.setTcpNoDelay(true);
        return new RawSocket(socket);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(US_ASCII);
    }

    private static void pass(byte[] bytes, RawSocket from, RawSocket to) throws IOException {
        from.send(bytes);
        to.expect(bytes);
    }

    private void shakeHands03(RawSocket client, RawSocket server) throws Exception {
        pass(ascii("TICKETING nonce\n"), server, client);
        pass(ascii("answer\n"), client, server);
        seen.expect("opened 0.3");
    }

    @Test
    void aStoppingRelayPassesOnTheGrantThatIsOnItsWay() throws IOException {
        CompletableFuture<Void> stopped;
        try (RawSocket client = RawSocket.open(open(fakeAddress));
                RawSocket server = accept()) {
            server.send("HELLO nonce\n");
            client.readLine();
            client.send("answer\n").send(Frames.acquire(60, 60, 7, "k"));
            server.readLine();
            server.expect(Frames.acquire(60, 60, 7, "k"));

            stopped = CompletableFuture.runAsync(relay::close);
            server.expectClose();
            client.send(Frames.acquire(60, 60, 8, "late"));
            server.send(Frames.granted(1, 7, "k")).endOutput();

            client.expect(Frames.granted(1, 7, "k")).expectClose();
        }
        stopped.join();
    }

    @Test
    void reportsTheRequestsAndRepliesOfWire03() throws Exception {
        try (TestServer server = TestServer.start();
                RawSocket client = RawSocket.connected03(open(server.address(WireVersion.V0_3)))) {
            byte[] grant = client.send(acquire(0, 60, 10, "a")).read(19);
            long token = ByteBuffer.wrap(grant).getLong(1);
            client.exchange(acquire(0, 60, 11, "a"), Frames.timedOut(11, "a"))
                    .exchange(acquire(0, 0, 12, "a"), Frames.error("bad_lease"))
                    .exchange(ascii("\n"), ascii("\n"))
                    .exchange(Frames.release(token, "a"), Frames.released(token, "a"))
                    .endOutput();

            seen.expect("opened 0.3", "acquire [a] 0", "GRANTED acquire [a] 0");
            seen.expect("acquire [a] 0", "TIMED_OUT acquire [a] 0", "release [a]", "RELEASED release [a]", "closed");
        }
    }

    @Test
    void reportsTheKeySetsOfWire04() throws Exception {
        try (TestServer server = TestServer.start();
                RawSocket client = RawSocket.connected04(open(server.address(WireVersion.V0_4)))) {
            byte[] grant = client.send(Frames04.acquireSet(1, 60, Frames04.set(2, "a", "b")))
                    .read(19);
            client.exchange(Frames04.release(2, ByteBuffer.wrap(grant).getLong(11), "a"), Frames04.error(2, 6));

            seen.expect("opened 0.4", "acquire [a, b] 0", "GRANTED acquire [a, b] 0");
            seen.expect("release [a]", "OTHER_KEY_SET release [a]");
        }
    }

    @Test
    void aClientThatCrashesLeavesTheServersQueue() throws Exception {
        try (TestServer server = TestServer.start();
                RawSocket client = RawSocket.connected03(open(server.address(WireVersion.V0_3)))) {
            client.send(all(acquire(0, 60, 1, "a"), acquire(600, 60, 2, "a")));
            server.awaitWaiters(1);

            client.reset();

            server.awaitWaiters(0);
            assertThat(server.ownerOf("a")).contains(1L);
        }
    }

    @ParameterizedTest
    @EnumSource(WireVersion.class)
    void endsAndReopensTlsAndPassesTheClientTokenThrough(WireVersion wire, @TempDir Path directory) throws Exception {
        Pki pki = new Pki(directory);
        TlsFiles files = pki.write("node", pki.issue(Pki.ofLoopback()));
        ClientTls trust = new ClientTls.CaFile(pki.caFile());
        ServerFlags flags = ServerFlags.NONE
                .with(ServerSettings.TLS_CERTIFICATE, files.certificate().toString())
                .with(ServerSettings.TLS_KEY, files.key().toString());
        String token = "a token of sixteen bytes";
        try (TestServer server = TestServer.start(flags, Map.of("TICKETING_CLIENT_TOKEN", token));
                ServerTls tls = ServerTls.open(files)) {
            RelayOptions options = new RelayOptions(to(server.address(wire)).routes(), Optional.of(tls), trust, 10);
            HostPort address = relay.open(options, seen).getFirst().listen();
            try (var client = NettyTicketingClient.open(
                    ClientOptions.to(address).withTls(trust).withClientToken(ClientToken.of(token)))) {
                assertThat(client.acquire(new AcquireRequest(KeySet.of(Key.of("a")), 30, 30, 1)))
                        .succeedsWithin(Duration.ofMinutes(1))
                        .isInstanceOf(AcquireOutcome.Granted.class);
            }
            seen.expect("opened " + wire.label(), "acquire [a] 30", "GRANTED acquire [a] 30", "closed");
            server.awaitConnections(0);
        }
    }

    @Test
    void rewritesRedirectsAndLeavesTheRepliesAroundThemAlone() throws Exception {
        List<RelayRoute> routes = List.of(
                new RelayRoute(0, ANY, fakeAddress),
                new RelayRoute(1, ANY, ANY.withPort(1), new HostPort("relay", 6226)),
                new RelayRoute(2, ANY, ANY.withPort(2), new HostPort("0.0.0.0", 6227)));
        try (RawSocket client = RawSocket.open(
                        relay.open(RelayOptions.plain(routes), seen).getFirst().listen());
                RawSocket server = accept()) {
            shakeHands03(client, server);
            byte[] keyLikeARedirect = granted(10, 10, "M127.0.0.1:1");

            server.send(all(ascii("L127.0.0.1:1\n"), keyLikeARedirect, ascii("M127.0.0.1:2\nEno_leader\n")));

            client.expect(all(ascii("Lrelay:6226\n"), keyLikeARedirect, ascii("M127.0.0.1:6227\nEno_leader\n")));
            seen.expect("leader 1", "redirect 2", "unavailable");
        }
    }

    @Test
    void readsFramesThatArriveInPieces() throws Exception {
        try (RawSocket client = RawSocket.open(open(fakeAddress));
                RawSocket server = accept()) {
            shakeHands03(client, server);
            for (byte next : all(acquire(5, 5, 1, "a"), acquire(6, 5, 2, "b"))) {
                pass(new byte[] {next}, client, server);
            }
            ByteBuffer replies = ByteBuffer.wrap(all(granted(7, 1, "a"), granted(8, 2, "b")));
            byte[] first = new byte[25];
            byte[] rest = new byte[13];
            replies.get(first).get(rest);

            server.send(first);
            client.expect(granted(7, 1, "a"));
            server.send(rest);
            client.expect(granted(8, 2, "b"));

            seen.expect("acquire [a] 5", "acquire [b] 6", "GRANTED acquire [a] 5", "GRANTED acquire [b] 6");
        }
    }

    @Test
    void matchesRepliesToAcquiresWithTheSameOwnerAndKey() throws Exception {
        try (RawSocket client = RawSocket.open(open(fakeAddress));
                RawSocket server = accept()) {
            shakeHands03(client, server);
            pass(all(acquire(600, 5, 1, "a"), acquire(0, 5, 1, "a")), client, server);
            pass(all(Frames.timedOut(1, "a"), granted(7, 1, "a")), server, client);

            seen.expect("acquire [a] 600", "acquire [a] 0", "TIMED_OUT acquire [a] 0", "GRANTED acquire [a] 600");
        }
    }

    @Test
    void passesInvalidFramesAndAnIncompleteLastReplyOn() throws Exception {
        try (RawSocket client = RawSocket.open(open(fakeAddress));
                RawSocket server = accept()) {
            shakeHands03(client, server);
            pass(ascii("?what is this"), client, server);
            pass(ascii("?unknown " + "x".repeat(500)), server, client);

            server.send("\nEcut sh").endOutput();

            assertThat(client.readToTheEnd()).isEqualTo(ascii("\nEcut sh"));
        }
    }

    @Test
    void passesInvalidFramesOfWire04On() throws Exception {
        try (RawSocket client = RawSocket.open(open(fakeAddress));
                RawSocket server = accept()) {
            pass(all(ascii("TCKCLI3"), Frames04.bytes(0, 0, 3, 0, 255), ascii("\n".repeat(16))), server, client);
            pass(all(new byte[32], Frames04.header('?', 9), ascii("more")), client, server);
            pass(all(Frames04.bytes(1), Frames04.granted(0, 0), ascii("more")), server, client);
            pass(ascii("A"), server, client);

            seen.expect("opened 0.4");
        }
    }

    @Test
    void passesAnotherProtocolOnWithoutReportingIt() throws Exception {
        try (RawSocket client = RawSocket.open(open(fakeAddress));
                RawSocket server = accept()) {
            pass(ascii("the client speaks first\n"), client, server);
            pass(ascii("TICKETING nonce\nM" + fakeAddress + "\nA"), server, client);

            assertThat(seen.lines).isEmpty();
        }
    }

    @Test
    void aClientThatHasEndedItsOutputStillGetsItsReply() throws Exception {
        try (RawSocket client = RawSocket.open(open(fakeAddress));
                RawSocket server = accept()) {
            shakeHands03(client, server);
            client.send(acquire(5, 5, 1, "a")).endOutput();
            assertThat(server.readToTheEnd()).isEqualTo(acquire(5, 5, 1, "a"));

            server.send(granted(7, 1, "a")).endOutput();

            assertThat(client.readToTheEnd()).isEqualTo(granted(7, 1, "a"));
        }
    }

    @Test
    void aServerThatIsDownSendsNoByte() throws Exception {
        try (RawSocket client = RawSocket.open(open(ANY.withPort(1)))) {
            client.expectClose();
        } catch (SocketException resetWhileConnecting) {
            assertThat(resetWhileConnecting).hasMessageContaining("reset");
        }
        assertThat(seen.lines).isEmpty();
    }

    @Test
    void stopsReadingWhileTheOtherSideDoesNotRead() throws Exception {
        HostPort address = open(fakeAddress);
        try (SocketChannel client = SocketChannel.open(new InetSocketAddress(address.host(), address.port()));
                RawSocket server = accept()) {
            client.configureBlocking(false);
            AtomicLong sent = new AtomicLong();
            await().pollInterval(Duration.ofMillis(10))
                    .during(Duration.ofMillis(300))
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> {
                        int written = client.write(ByteBuffer.allocate(1 << 20));
                        assertThat(sent.addAndGet(written)).isLessThan(100L << 20);
                        return written == 0;
                    });
            client.shutdownOutput();

            assertThat(server.readToTheEnd().length).isEqualTo(sent.get());
        }
    }

    @Test
    void aListenerThatFailsDoesNotDisturbTheClient() throws Exception {
        RelayListener failing = new Recorder() {
            @Override
            public void requested(RelayedConnection connection, RelayedRequest request) {
                throw new IllegalStateException("a bug that this test plants");
            }
        };
        try (TestServer server = TestServer.start();
                RawSocket client = RawSocket.connected03(relay.open(to(server.address(WireVersion.V0_3)), failing)
                        .getFirst()
                        .listen())) {
            client.exchange(Frames.release(1, "a"), Frames.notCurrent(1, "a"));
        }
    }

    /** Sends one grant for each verdict in one batch, closes the server's side, and returns what the client gets. */
    private byte[] grantsThrough(ReplyGate.Verdict... verdicts) throws Exception {
        Queue<ReplyGate.Verdict> remaining = new ArrayDeque<>(List.of(verdicts));
        HostPort address = relay.open(to(fakeAddress), seen, (_, _) -> remaining.remove())
                .getFirst()
                .listen();
        try (RawSocket client = RawSocket.open(address);
                RawSocket server = accept()) {
            shakeHands03(client, server);
            byte[] grants = {};
            for (int i = 1; i <= verdicts.length; i++) {
                pass(acquire(5, 5, i, "a"), client, server);
                grants = all(grants, granted(i, i, "a"));
            }
            server.send(grants).endOutput();
            return client.readToTheEnd();
        }
    }

    @Test
    void aGateDropsOneReplyOfABatchAndCutsAtAnother() throws Exception {
        assertThat(grantsThrough(ReplyGate.PASS, ReplyGate.DROP, ReplyGate.PASS, ReplyGate.CUT, ReplyGate.PASS))
                .isEqualTo(all(granted(1, 1, "a"), granted(3, 3, "a")));
    }

    @Test
    void laterRepliesAndTheEndOfTheStreamWaitBehindADelayedReply() throws Exception {
        Duration delay = Duration.ofMillis(300);
        long startNanos = System.nanoTime();

        assertThat(grantsThrough(new ReplyGate.Delay(delay), new ReplyGate.Delay(Duration.ZERO), ReplyGate.PASS))
                .isEqualTo(all(granted(1, 1, "a"), granted(2, 2, "a"), granted(3, 3, "a")));
        assertThat(System.nanoTime() - startNanos).isGreaterThanOrEqualTo(delay.toNanos());
    }

    /** Opens a relay that answers acquires of the keys "busy", "late" and "never" itself. */
    private HostPort openScreening(HostPort server) throws IOException {
        Map<Key, ReplyGate.Refusal> refusals = Map.of(
                Key.of("busy"), new ReplyGate.Refusal(RelayedReply.Outcome.BUSY, Duration.ZERO),
                Key.of("late"), new ReplyGate.Refusal(RelayedReply.Outcome.TIMED_OUT, LATE),
                Key.of("never"), new ReplyGate.Refusal(RelayedReply.Outcome.TIMED_OUT, Duration.ofHours(1)));
        ReplyGate gate = new ReplyGate() {
            @Override
            public Verdict decide(RelayedConnection connection, RelayedReply reply) {
                return PASS;
            }

            @Override
            public Optional<Refusal> screen(RelayedConnection connection, RelayedRequest.Acquire acquire) {
                return Optional.ofNullable(refusals.get(acquire.keys().keys().getFirst()));
            }
        };
        return relay.open(to(server), seen, gate).getFirst().listen();
    }

    private static AcquireOutcome outcomeOf(NettyTicketingClient client, String key, int waitSeconds) {
        return client.acquire(new AcquireRequest(KeySet.of(Key.of(key)), waitSeconds, 30, 1))
                .join();
    }

    @ParameterizedTest
    @EnumSource(WireVersion.class)
    void onlyTheClientLearnsOfAScreenedAcquire(WireVersion wire) throws Exception {
        try (TestServer server = TestServer.start();
                var client = NettyTicketingClient.open(ClientOptions.to(openScreening(server.address(wire))))) {
            assertThat(outcomeOf(client, "a", 30)).isInstanceOf(AcquireOutcome.Granted.class);
            assertThat(outcomeOf(client, "busy", 0)).isEqualTo(new AcquireOutcome.Busy());
            long startNanos = System.nanoTime();
            assertThat(outcomeOf(client, "late", 30)).isEqualTo(new AcquireOutcome.TimedOut());
            assertThat(System.nanoTime() - startNanos).isGreaterThanOrEqualTo(LATE.toNanos());
            assertThat(outcomeOf(client, "b", 30)).isInstanceOf(AcquireOutcome.Granted.class);

            seen.expect("opened " + wire.label(), "acquire [a] 30", "GRANTED acquire [a] 30", "acquire [b] 30");
            assertThat(server.ownerOf("busy")).isEmpty();
            assertThat(server.ownerOf("late")).isEmpty();
        }
    }

    @Test
    void aScreenedAcquireIsRemovedWhereverItsFrameIsSplit() throws Exception {
        try (RawSocket client = RawSocket.open(openScreening(fakeAddress));
                RawSocket server = accept()) {
            pass(ascii("TICKETING nonce\n"), server, client);
            byte[] screened = acquire(5, 5, 10, "busy");
            client.exchange(all(ascii("answer\n"), screened), Frames.busy(10, "busy"));
            server.expect(ascii("answer\n"));
            byte[] others = all(ascii("\n"), acquire(5, 5, 1, "a"), Frames.release(1, "busy"), ascii("\n"));
            for (int split = 0; split <= screened.length; split++) {
                client.send(all(others, Arrays.copyOf(screened, split)));
                server.expect(others);
                client.send(all(Arrays.copyOfRange(screened, split, screened.length), others));
                server.expect(others);
                client.expect(Frames.busy(10, "busy"));
            }
            pass(ascii("?what is this"), client, server);
        }
    }

    @Test
    void aRefusalDoesNotInterruptAReplyOfTheServer() throws Exception {
        try (RawSocket client = RawSocket.open(openScreening(fakeAddress));
                RawSocket server = accept()) {
            shakeHands03(client, server);
            server.send("\nEbad_");
            client.expect(ascii("\n")).exchange(acquire(5, 5, 1, "late"), Frames.timedOut(1, "late"));

            server.send("key\n");

            client.expect(Frames.error("bad_key"));
        }
    }

    @Test
    void nothingIsScreenedBeforeAServerOfWire04HasAcceptedTheClient() throws Exception {
        try (RawSocket client = RawSocket.open(openScreening(fakeAddress));
                RawSocket server = accept()) {
            pass(all(ascii("TCKCLI3"), Frames04.bytes(0, 0, 3, 0, 255), new byte[16]), server, client);
            pass(all(new byte[32], Frames04.acquire(1, 5, 5, "busy")), client, server);
            pass(Frames04.bytes(1), server, client);

            client.exchange(Frames04.acquireSet(2, 5, Frames04.set(2, "late", "z")), Frames04.timedOut(2));
            pass(Frames04.acquire(3, 5, 5, "a"), client, server);
        }
    }

    @Test
    void outstandingRefusalsAreLimitedAndDelayNeitherRepliesNorTheEnd() throws Exception {
        try (RawSocket client = RawSocket.open(openScreening(fakeAddress));
                RawSocket server = accept()) {
            shakeHands03(client, server);
            client.exchange(acquire(5, 5, 1, "late"), Frames.timedOut(1, "late"));
            for (int owner = 1; owner <= 1_025; owner++) {
                client.send(acquire(5, 5, owner, "never"));
            }
            client.endOutput();
            assertThat(server.readToTheEnd()).isEqualTo(acquire(5, 5, 1_025, "never"));

            server.send(granted(7, 1_025, "never")).endOutput();

            assertThat(client.readToTheEnd()).isEqualTo(granted(7, 1_025, "never"));
        }
    }

    @Test
    void cuttingAConnectionClosesBothSides() throws Exception {
        try (RawSocket client = RawSocket.open(open(fakeAddress));
                RawSocket server = accept()) {
            shakeHands03(client, server);

            relay.cut(seen.connections.take());

            client.expectClose();
            server.expectClose();
            seen.expect("closed");
        }
    }
}
