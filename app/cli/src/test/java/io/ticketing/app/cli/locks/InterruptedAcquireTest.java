package io.ticketing.app.cli.locks;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.cli.testing.TicketingProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Plays a server of wire 0.3 for an {@code acquire} in a separate process. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no SIGTERM")
@Tag("clusters")
class InterruptedAcquireTest {
    private static final int PATIENCE_MILLIS = 30_000;
    private static final int HANDSHAKE_ANSWER_BYTES = 44;
    private static final String TOKEN = "\0\0\0\0\0\0\0\7";
    private static final String OWNER = "\0\0\0\0\0\0\0\1";
    private static final byte[] RELEASE = ("R" + TOKEN + "k\n").getBytes(US_ASCII);

    @TempDir
    private Path folder;

    @Test
    void aGrantThatCrossesTheEndOfTheConnectionIsReleasedBeforeTheExit() throws Exception {
        try (ServerSocket port = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            Process ticketing = acquireAt("127.0.0.1:" + port.getLocalPort());
            try {
                try (Socket first = accept(port)) {
                    assertThat(first.getInputStream().read()).isEqualTo('A');
                    ticketing.destroy();
                    var _ = first.getInputStream().readAllBytes();
                    first.getOutputStream().write(("A" + TOKEN + OWNER + "k\n").getBytes(US_ASCII));
                }
                try (Socket second = accept(port)) {
                    assertThat(second.getInputStream().readNBytes(RELEASE.length))
                            .isEqualTo(RELEASE);
                    assertThat(ticketing.waitFor(Duration.ofMillis(500)))
                            .as("exited before the reply")
                            .isFalse();
                    second.getOutputStream().write(RELEASE);
                    assertThat(ticketing.waitFor()).isEqualTo(143);
                }
            } finally {
                ticketing.destroyForcibly();
            }
        }
    }

    private Process acquireAt(String address) throws IOException {
        ProcessBuilder builder = TicketingProcess.of("acquire", "k", "-s", address, "--wait", "600", "--owner", "1");
        builder.environment().put("XDG_CONFIG_HOME", folder.toString());
        return builder.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    private static Socket accept(ServerSocket port) throws IOException {
        port.setSoTimeout(PATIENCE_MILLIS);
        Socket client = port.accept();
        client.setSoTimeout(PATIENCE_MILLIS);
        client.getOutputStream().write("TICKETING nonce\n".getBytes(US_ASCII));
        client.getInputStream().skipNBytes(HANDSHAKE_ANSWER_BYTES);
        return client;
    }
}
