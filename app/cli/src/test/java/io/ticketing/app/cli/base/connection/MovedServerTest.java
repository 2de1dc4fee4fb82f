package io.ticketing.app.cli.base.connection;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.ticketing.app.boot.Main;
import io.ticketing.app.cli.testing.RunningCommand;
import io.ticketing.testing.ChildJvm;
import io.ticketing.testing.TestPorts;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the program in its own process, because Java's cache of host names belongs to the whole JVM. */
@Tag("slow")
class MovedServerTest {
    /** Less than the 30 s for which Java caches a name, and the 50 s after which a silent server is left anyway. */
    private static final int FOUND_WITHIN_MILLIS = 24_000;

    @TempDir
    private Path directory;

    @Test
    void aWaitingCommandLeavesAHangingAddressAndFindsTheServerAtItsNewOne() throws Exception {
        int port = TestPorts.next().port();
        Path hosts = point("127.0.0.1");
        try (ServerSocket before = listen("127.0.0.1", port);
                ServerSocket after = listen("127.0.0.2", port)) {
            ProcessBuilder builder = ChildJvm.of(Main.class)
                    .withOptions("-Djdk.net.hosts.file=" + hosts)
                    .process("acquire", "k", "--wait", "200", "-s", "db7.test:" + port)
                    .redirectErrorStream(true)
                    .redirectOutput(directory.resolve("output").toFile());
            before.setSoTimeout((int) RunningCommand.TIMEOUT.toMillis());
            after.setSoTimeout(FOUND_WITHIN_MILLIS);
            Process command = builder.start();
            try (Socket hanging = before.accept()) {
                assertThat(firstRequestOn(hanging)).isEqualTo('A');
                point("127.0.0.2");

                try (Socket found = after.accept()) {
                    assertThat(firstRequestOn(found)).isEqualTo('A');
                }
            } finally {
                command.destroyForcibly().waitFor();
            }
        }
    }

    /** Makes the server's name resolve to this IP address, and returns the hosts file. */
    private Path point(String address) throws IOException {
        Path next = Files.writeString(directory.resolve("next"), address + " db7.test\n");
        return Files.move(next, directory.resolve("hosts"), StandardCopyOption.ATOMIC_MOVE);
    }

    private static ServerSocket listen(String address, int port) throws IOException {
        try {
            return new ServerSocket(port, 1, InetAddress.ofLiteral(address));
        } catch (BindException missing) {
            return abort("This system cannot listen on " + address + ": " + missing.getMessage());
        }
    }

    /** Greets on wire 0.3, skips the client's handshake line, and returns the opcode that follows it. */
    private static char firstRequestOn(Socket client) throws IOException {
        client.setSoTimeout((int) RunningCommand.TIMEOUT.toMillis());
        client.getOutputStream().write("TICKETING abc\n".getBytes(US_ASCII));
        int read = 0;
        while (read != '\n' && read != -1) {
            read = client.getInputStream().read();
        }
        return (char) client.getInputStream().read();
    }
}
