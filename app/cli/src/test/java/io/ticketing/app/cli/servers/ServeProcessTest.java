package io.ticketing.app.cli.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.boot.Main;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.testing.RunningCommand;
import io.ticketing.app.cli.testing.TicketingProcess;
import io.ticketing.app.operations.testing.Servers;
import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.testing.ChildJvm;
import io.ticketing.testing.TestPorts;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServeProcessTest {
    @Test
    void aServerProcessPrintsItsAddressAndStopsCleanlyOnSigterm() throws Exception {
        Process process = TicketingProcess.of(
                        "serve", "--listen", "0.3=127.0.0.1:0", "--observer", "off", "--consecutive-tokens")
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (BufferedReader lines = process.inputReader()) {
            String ready = lines.readLine();
            assertThat(ready).startsWith("serving 0.3 on 127.0.0.1:");
            HostPort address = HostPort.parse(ready.substring("serving 0.3 on ".length()), 0);
            try (NettyTicketingClient client = Servers.client(address)) {
                assertThat(client.acquire(new AcquireRequest(KeySet.of(Key.of("k")), 0, 30, 1))
                                .join())
                        .isEqualTo(new AcquireOutcome.Granted(1));
            }
            // Send SIGTERM through the handle, because Process.destroy would close the stream that the test still
            // reads.
            process.toHandle().destroy();
            assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
            assertThat(process.exitValue()).isZero();
            assertThat(lines.lines()).containsExactly("locks only in memory", "stopped");
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    @Tag("clusters")
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows does not let anybody move the open files.")
    void aServerThatCannotPreventItsRestartClosesItsPortAndWaitsToBeStopped(@TempDir Path folder) throws Exception {
        HostPort address = TestPorts.next();
        Path log = folder.resolve("log");
        Path target = Files.createDirectory(folder.resolve("target"));
        Path link = Files.createSymbolicLink(folder.resolve("data"), target);
        Process process = TicketingProcess.of(
                        "serve", "--listen=0.3=" + address, "--observer=off", "--data-dir=" + link)
                .redirectError(log.toFile())
                .start();
        try (BufferedReader lines = process.inputReader()) {
            assertThat(lines.readLine()).startsWith("serving");

            Files.move(target, folder.resolve("aside"));

            await().untilAsserted(() ->
                    assertThatIOException().isThrownBy(() -> new Socket(address.host(), address.port()).close()));
            assertThat(process.waitFor(2, TimeUnit.SECONDS)).isFalse();
            process.toHandle().destroy();
            assertThat(process.waitFor()).isEqualTo(10);
            assertThat(log).content().contains("the link " + link + " leads nowhere", "waits until you stop it");
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    @Tag("clusters")
    void aTooSmallHeapCausesAWarningAndTheServerExitsWhenItIsFull(@TempDir Path folder) throws Exception {
        HostPort address = TestPorts.next();
        Path log = folder.resolve("log");
        ProcessBuilder serve = ChildJvm.of(Main.class)
                .withOptions("-Xmx32m")
                .process("serve", "--listen=0.3=" + address, "--observer=off", "--in-memory");
        Process process = serve.redirectError(log.toFile()).start();
        try (NettyTicketingClient client = Servers.client(address)) {
            for (int first = 0; first < 1_000_000 && process.isAlive(); first += 1_000) {
                IntStream.range(first, first + 1_000)
                        .mapToObj(i ->
                                client.acquire(new AcquireRequest(KeySet.of(Key.of("%0128d".formatted(i))), 0, 600, i)))
                        .toList()
                        .forEach(CompletableFuture::join);
            }

            assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
            assertThat(process.exitValue()).isEqualTo(ExitCode.BROKEN.number());
            assertThat(log).content().contains("keys needs at least", "run out of memory");
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    @Tag("clusters")
    void aServerThatIsStoppedJustAfterItsDataWasMovedSaysSoAndFails(@TempDir Path folder) throws Exception {
        HostPort address = TestPorts.next();
        Path data = folder.resolve("locks");
        Process process = TicketingProcess.of(
                        "serve", "--listen=0.3=" + address, "--observer=off", "--data-dir=" + data)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (NettyTicketingClient client = Servers.client(address)) {
            assertThat(client.acquire(new AcquireRequest(KeySet.of(Key.of("k")), 60, 600, 1))
                            .join())
                    .isInstanceOf(AcquireOutcome.Granted.class);

            Files.move(data, folder.resolve("elsewhere"));
            process.toHandle().destroy();

            assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
            assertThat(process.exitValue()).isEqualTo(ExitCode.BROKEN.number());
            assertThat(process.inputReader().lines()).last().asString().contains("stopped: ", data.toString());
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void anUnassignedAddressExitsWithACodeThatSystemdRestarts() throws IOException {
        new RunningCommand("serve", "--listen=0.3=127.0.0.1:0", "--observer=off", "--metrics=192.0.2.1:9464")
                .assertExitCode(ExitCode.BROKEN.number());

        assertThat(Files.readAllLines(Path.of("../../installer/systemd/ticketing.service")))
                .contains("Restart=on-failure", "RestartPreventExitStatus=" + ExitCode.USAGE.number());
    }

    @ParameterizedTest
    @CsvSource({"info, 1", "error, 0"})
    @Tag("clusters")
    void theLogHasTheRequestedFormatAndLevel(String level, int refusals) throws Exception {
        HostPort address = TestPorts.next();
        Process process = TicketingProcess.of(
                        "serve",
                        "--listen=0.3=" + address,
                        "--observer=off",
                        "--log-format=json",
                        "--log-level=" + level)
                .start();
        try {
            assertThat(process.inputReader().readLine()).startsWith("serving");
            try (Socket client = new Socket(InetAddress.getLoopbackAddress(), address.port())) {
                client.getOutputStream().write('\n');
                assertThat(client.getInputStream())
                        .asString(StandardCharsets.US_ASCII)
                        .contains("auth_failed");
            }
            process.toHandle().destroy();

            assertThat(process.errorReader().lines().filter(line -> line.contains("refused")))
                    .hasSize(refusals)
                    .allMatch(line -> line.startsWith("{\"time\":"));
        } finally {
            process.destroyForcibly();
        }
    }
}
