package io.ticketing.app.drills.faults.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.server.relay.Relay;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class ClientProcessesTest {
    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "Only Linux has /proc.")
    void procNamesTheOwnerOfAConnection() throws IOException {
        SocketOwners owners = new ProcSocketOwners(Path.of("/proc"));
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket client = new Socket(server.getInetAddress(), server.getLocalPort())) {
            var real = new SocketOwners.Ports(client.getLocalPort(), server.getLocalPort());
            var absent = new SocketOwners.Ports(client.getLocalPort(), client.getLocalPort());

            assertThat(owners.find(Set.of(real, absent)))
                    .isEqualTo(Map.of(real, ProcessHandle.current().pid()));
        }
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "Only Linux has /proc.")
    void aChildThatInheritedAConnectionIsNotItsOwner() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String script = "exec 3<>/dev/tcp/127.0.0.1/" + server.getLocalPort() + "; sleep 600 & echo forked; wait";
            Process parent = new ProcessBuilder("bash", "-c", script).start();
            try (Socket accepted = server.accept()) {
                assertThat(parent.inputReader().readLine()).isEqualTo("forked");

                var ports = new SocketOwners.Ports(accepted.getPort(), server.getLocalPort());
                assertThat(new ProcSocketOwners(Path.of("/proc")).find(Set.of(ports)))
                        .containsEntry(ports, parent.pid());
            } finally {
                parent.descendants().forEach(ProcessHandle::destroy);
            }
        }
    }

    @Test
    @Timeout(30)
    @EnabledOnOs(value = OS.LINUX, disabledReason = "Only Linux has /proc.")
    void aProcessHasEndedEvenIfItsParentHasNotWaitedForIt() throws Exception {
        Process parent = new ProcessBuilder("sh", "-c", "sleep 600 & echo $!; exec sleep 600").start();
        try (Relay relay = new Relay(System::nanoTime);
                LocalMachine machine = new LocalMachine(relay, new PausePermission())) {
            long child = Long.parseLong(parent.inputReader().readLine());
            awaitStatus(parent.pid(), "(sleep)");
            assertThat(machine.isAlive(child)).isTrue();

            parent.children().forEach(ProcessHandle::destroyForcibly);
            awaitStatus(child, ") Z ");

            assertThat(machine.isAlive(child)).isFalse();
        } finally {
            parent.destroy();
        }
    }

    private static void awaitStatus(long pid, String part) throws IOException, InterruptedException {
        while (!Files.readString(Path.of("/proc/" + pid + "/stat")).contains(part)) {
            Thread.sleep(5);
        }
    }

    @Test
    void lsofNamesTheConnectingEndAndNotTheRelay() {
        String output = "p7\nf5\nn127.0.0.1:5225->127.0.0.1:40000\np9\nf3\nn127.0.0.1:40000->127.0.0.1:5225\n";

        assertThat(LsofSocketOwners.parse(output, 40_000, 5_225)).contains(9L);
        assertThat(LsofSocketOwners.parse(output, 4_000, 5_225)).isEmpty();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "The processes are shell scripts.")
    void onlyTheCommandsDescendantsAndChosenProcessesMayBePaused() throws IOException {
        Process command = new ProcessBuilder("sh", "-c", "sleep 600 & echo $!; wait").start();
        Process stranger = new ProcessBuilder("sleep", "600").start();
        try {
            long child = Long.parseLong(command.inputReader().readLine());
            PausePermission permission = new PausePermission();
            assertThat(permission.covers(child)).isFalse();

            permission.allowWithDescendants(command.toHandle());
            assertThat(permission.covers(child)).isTrue();
            assertThat(permission.covers(stranger.pid())).isFalse();

            permission.allow(stranger.toHandle());
            permission.allow(ProcessHandle.current());
            assertThat(permission.covers(stranger.pid())).isTrue();
            assertThat(permission.covers(ProcessHandle.current().pid())).isFalse();
        } finally {
            command.descendants().forEach(ProcessHandle::destroy);
            stranger.destroy();
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "The processes are shell scripts.")
    void aSparedProcessKeepsItsOwnDescendants() throws IOException {
        Process root = new ProcessBuilder("sh", "-c", "sh -c 'sleep 600 & echo $$; echo $!; wait' & wait").start();
        try {
            long child = Long.parseLong(root.inputReader().readLine());
            long grandchild = Long.parseLong(root.inputReader().readLine());

            assertThat(ProcessTree.descendants(root.pid(), Set.of(root.pid()))).containsOnly(child, grandchild);
            assertThat(ProcessTree.descendants(root.pid(), Set.of(child))).isEmpty();
        } finally {
            root.descendants().forEach(ProcessHandle::destroy);
        }
    }
}
