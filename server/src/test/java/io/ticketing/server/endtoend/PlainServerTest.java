package io.ticketing.server.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.protocol.HostPort;
import io.ticketing.server.StartOutcome;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.ConfigOutcome;
import io.ticketing.server.config.ServerConfigReader;
import io.ticketing.server.config.ServerFlags;
import io.ticketing.server.config.ServerSettings;
import io.ticketing.server.loop.Clocks;
import io.ticketing.testing.TestPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a single server that names no data directory, on a real log. Its clock moves only when a test says so. */
class PlainServerTest {
    private final HostPort port = TestPorts.next();
    private final AtomicLong nanos = new AtomicLong();

    @TempDir
    private Path home;

    @Test
    void afterAnOrderlyStopAllLocksAreHeldAndNobodyWaits() throws IOException {
        try (TicketingServer _ = start();
                RawSocket client = RawSocket.connected03(port)) {
            client.exchange(Frames.acquire(0, 30, 7, "logged"), Frames.granted(1, 7, "logged"));
            client.exchange(Frames.acquire(0, 30, 7, "unlogged"), Frames.granted(2, 7, "unlogged"));
        }

        try (TicketingServer _ = start();
                RawSocket client = RawSocket.connected03(port)) {
            client.exchange(Frames.acquire(0, 30, 8, "unlogged"), Frames.timedOut(8, "unlogged"));
            client.exchange(Frames.acquire(0, 30, 8, "free"), Frames.granted(3, 8, "free"));
            client.exchange(Frames.release(2, "unlogged"), Frames.released(2, "unlogged"));
        }
        assertThat(home.resolve("ticketing/single-" + port.port() + "/history/journal"))
                .isNotEmptyDirectory();
    }

    @Test
    void afterAFailureNothingIsGrantedUntilTheForgottenLeaseHasEnded() throws IOException {
        try (TicketingServer server = start();
                RawSocket client = RawSocket.connected03(port)) {
            client.exchange(Frames.acquire(0, 30, 7, "logged"), Frames.granted(1, 7, "logged"));
            client.exchange(Frames.acquire(0, 30, 7, "forgotten"), Frames.granted(2, 7, "forgotten"));
            server.loop().fail("A failure keeps the server from writing its log.");
        }

        try (TicketingServer server = start();
                RawSocket client = RawSocket.connected03(port)) {
            client.exchange(Frames.acquire(0, 30, 8, "forgotten"), Frames.timedOut(8, "forgotten"));
            await().untilAsserted(() -> assertThat(readiness(server)).contains("in a crash", "another 30 s"));
            client.exchange(Frames.release(2, "forgotten"), Frames.notCurrent(2, "forgotten"));

            nanos.addAndGet(TimeUnit.SECONDS.toNanos(30));

            client.exchange(Frames.acquire(0, 30, 8, "forgotten"), Frames.granted(100_002, 8, "forgotten"));
        }
    }

    @Test
    void aStartThatCannotHaveItsPortLeavesNoDirectory() throws IOException {
        try (ServerSocket _ = new ServerSocket(port.port(), 1, InetAddress.getLoopbackAddress())) {
            assertThat(tryToStart())
                    .isInstanceOfSatisfying(
                            StartOutcome.Failed.class,
                            failed -> assertThat(failed.problem()).contains("the port is in use"));
        }

        assertThat(home).isEmptyDirectory();
    }

    private TicketingServer start() {
        StartOutcome outcome = tryToStart();
        assertThat(outcome).isInstanceOf(StartOutcome.Started.class);
        return ((StartOutcome.Started) outcome).server();
    }

    private StartOutcome tryToStart() {
        ServerFlags flags = ServerFlags.NONE
                .with(ServerSettings.LISTEN, "0.3=" + port)
                .with(ServerSettings.OBSERVER, "127.0.0.1:0")
                .with(ServerSettings.METRICS, "127.0.0.1:0")
                .with(ServerSettings.CONSECUTIVE_TOKENS, "on");
        ConfigOutcome read =
                ServerConfigReader.read(Optional.empty(), Map.of("XDG_STATE_HOME", home.toString()), flags);
        return TicketingServer.start(
                ((ConfigOutcome.Valid) read).config(),
                new Clocks(nanos::get, InstantSource.system()),
                new SecureRandom());
    }

    private static String readiness(TicketingServer server) throws IOException, InterruptedException {
        URI page = URI.create("http://" + server.metricsAddress().orElseThrow() + "/health/ready");
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(HttpRequest.newBuilder(page).build(), HttpResponse.BodyHandlers.ofString())
                    .body();
        }
    }
}
