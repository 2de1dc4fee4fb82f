package io.ticketing.app.drill.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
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
            assertThat(owners.find(client.getLocalPort(), server.getLocalPort()))
                    .contains(ProcessHandle.current().pid());
            assertThat(owners.find(client.getLocalPort(), client.getLocalPort()))
                    .isEmpty();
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
}
