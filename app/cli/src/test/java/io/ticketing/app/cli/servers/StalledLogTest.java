package io.ticketing.app.cli.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.boot.Main;
import io.ticketing.app.cli.testing.RunningCommand;
import io.ticketing.app.operations.testing.Servers;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.TicketingServer;
import io.ticketing.testing.ChildJvm;
import io.ticketing.testing.TestPorts;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.slf4j.LoggerFactory;

/** Tests processes whose standard output and standard error lead into one full pipe. */
@Tag("clusters")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no SIGTERM.")
class StalledLogTest {
    private final HostPort address = TestPorts.next();
    private final HostPort observer = TestPorts.next();
    private Process process;

    /** Runs the program with a full pipe. After a byte on standard input, it logs more than the program keeps back. */
    static final class WithFullPipe {
        private WithFullPipe() {}

        public static void main(String[] arguments) {
            Thread.ofPlatform().daemon().start(WithFullPipe::fillPipe);
            Thread.ofPlatform().daemon().start(WithFullPipe::logOnRequest);
            Main.main(arguments);
        }

        private static void fillPipe() {
            try {
                new FileOutputStream(FileDescriptor.err)
                        .write("\n".repeat(1 << 21).getBytes(StandardCharsets.US_ASCII));
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }

        private static void logOnRequest() {
            try {
                if (System.in.read() >= 0) {
                    java.util.logging.Logger.getGlobal().severe("from a library");
                    new IllegalStateException("a trace").printStackTrace();
                    for (int i = 0; i < 2_000; i++) {
                        LoggerFactory.getLogger("io.netty").warn("x".repeat(1_000));
                    }
                }
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }
    }

    @AfterEach
    void kill() {
        process.destroyForcibly();
    }

    private void start(String... arguments) throws IOException {
        process = ChildJvm.of(WithFullPipe.class)
                .process(arguments)
                .redirectErrorStream(true)
                .start();
        await().ignoreExceptions().untilAsserted(() -> new Socket(observer.host(), observer.port()).close());
        Servers.client(address).close();
    }

    /** Makes the threads that serve clients and observers log a line each, and then uses both. */
    private void assertServes() throws IOException {
        try (Socket stranger = new Socket(address.host(), address.port())) {
            stranger.setSoTimeout(60_000);
            stranger.getOutputStream().write("not a handshake\n".getBytes(StandardCharsets.US_ASCII));
            assertThat(stranger.getInputStream())
                    .asString(StandardCharsets.US_ASCII)
                    .contains("auth_failed");
        }
        new RunningCommand("acquire", "k", "--server=" + address).assertExitCode(0);
        assertThat(new RunningCommand("keys", "--server=" + address, "--observer=" + observer, "--json")
                        .assertExitCode(0)
                        .out())
                .contains("\"k\"");
    }

    private void assertStopsInTime() throws InterruptedException {
        process.toHandle().destroy();
        assertThat(process.waitFor(ServeCommand.STOP_TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                .isTrue();
        assertThat(process.exitValue()).isZero();
    }

    @Test
    void aServerServesAndStops() throws Exception {
        start("serve", "--listen=0.3=" + address, "--observer=" + observer, "--log-level=debug", "--in-memory");

        assertServes();
        assertStopsInTime();
    }

    @Test
    void aRelayServesAndStops() throws Exception {
        try (TicketingServer server = Servers.start()) {
            HostPort behind = server.addresses().getFirst().address();
            start("relay", "--listen=" + address, "--observer=" + observer, "--server=" + behind);

            assertServes();
            assertStopsInTime();
        }
    }

    @Test
    void droppedLinesAreCountedAndAReaderThatReturnsGetsTheLastWords() throws Exception {
        HostPort metrics = TestPorts.next();
        start(
                "serve",
                "--listen=0.3=" + address,
                "--observer=" + observer,
                "--metrics=" + metrics,
                "--in-memory",
                "--log-format=json");
        process.getOutputStream().write(1);
        process.getOutputStream().flush();
        await().untilAsserted(() -> {
            try (InputStream page =
                    URI.create("http://" + metrics + "/metrics").toURL().openStream()) {
                assertThat(page)
                        .asString(StandardCharsets.UTF_8)
                        .containsPattern("ticketing_log_lines_dropped_total [1-9]\\d\\d");
            }
        });

        BufferedReader output = process.inputReader();
        assertThat(output.lines().filter(line -> line.contains("dropped")).findFirst())
                .get()
                .asString()
                .matches("\\{\"time\":.*\"WARN\".*\"\\d+ lines were dropped here.*");
        process.toHandle().destroy();
        List<String> rest = output.lines().filter(line -> !line.isEmpty()).toList();

        assertThat(rest.getLast()).isEqualTo("stopped");
    }
}
