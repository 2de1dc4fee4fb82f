package io.ticketing.app.cli.base.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ticketing.app.boot.Main;
import io.ticketing.app.cli.testing.TicketingProcess;
import io.ticketing.app.operations.testing.Servers;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.ServerConfig;
import io.ticketing.testing.ChildJvm;
import io.ticketing.testing.TestPorts;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs commands as separate processes, because a process cannot change its own network interfaces or its hosts file.
 */
@Tag("clusters")
@Timeout(180)
class UnusualNetworksTest {
    private static final List<String> WITH_LOOPBACK_ONLY =
            List.of("unshare", "--map-root-user", "--net", "sh", "-c", "ip link set lo up && exec \"$@\"", "sh");

    @TempDir
    private Path folder;

    @Test
    void theDoctorReachesAHostAtItsSecondAddressAndNamesTheFirst() throws Exception {
        Path hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.2 locks.test\n127.0.0.1 locks.test\n");
        try (TicketingServer server = Servers.start(ServerConfig.sandbox())) {
            int port = server.addresses().getFirst().address().port();
            int observerPort = server.observerAddress().orElseThrow().port();
            ProcessBuilder doctor = ChildJvm.of(Main.class)
                    .withOptions("-Djdk.net.hosts.file=" + hosts)
                    .process("doctor", "locks.test:" + port, "--observer", "locks.test:" + observerPort);
            Process process = doctor.redirectErrorStream(true).start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

            assertThat(process.waitFor()).as(output).isZero();
            assertThat(output)
                    .contains(
                            "to 127.0.0.1:" + port + ", after failing to connect to 127.0.0.2:" + port, "single mode");
        }
    }

    /** Nodes connect to each other through the same socket code, so this test also covers them. */
    @Test
    void aRaftPortIsReachedAtTheSecondAddressOfItsHost() throws Exception {
        Path hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.2 locks.test\n127.0.0.1 locks.test\n");
        try (ServerSocket raftPort = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            raftPort.setSoTimeout(60_000);
            ProcessBuilder members = ChildJvm.of(Main.class)
                    .withOptions("-Djdk.net.hosts.file=" + hosts)
                    .process(
                            "members",
                            "list",
                            "--peers=locks.test:1,locks.test:2,locks.test:3",
                            "--raft=" + raftPort.getLocalPort() + ","
                                    + TestPorts.next().port() + ","
                                    + TestPorts.next().port());
            Process process = members.start();
            try (Socket request = raftPort.accept()) {
                assertThat(request.getInputStream().read()).isNotNegative();
            } finally {
                process.destroyForcibly();
            }
        }
    }

    @Test
    void aServerOnAMachineWithOnlyLoopbackDoesNotWarnOfAHardwareAddress() throws Exception {
        assumeTrue(canMakeANamespace(), "This needs unshare and ip, and the right to make a network namespace.");
        Path errors = folder.resolve("errors");
        ProcessBuilder serve = TicketingProcess.of("serve", "--listen", "0.3=127.0.0.1:0", "--observer", "off");
        serve.command().addAll(0, WITH_LOOPBACK_ONLY);
        Process process = serve.redirectError(errors.toFile()).start();
        try (BufferedReader lines = process.inputReader()) {
            assertThat(lines.readLine()).startsWith("serving 0.3 on 127.0.0.1:");
            assertThat(errors).content().doesNotContain("hardware address");
        } finally {
            process.destroyForcibly();
        }
    }

    private static boolean canMakeANamespace() throws InterruptedException {
        try {
            return new ProcessBuilder(WITH_LOOPBACK_ONLY).start().waitFor() == 0;
        } catch (IOException noUnshare) {
            return false;
        }
    }
}
