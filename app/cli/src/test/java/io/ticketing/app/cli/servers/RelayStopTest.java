package io.ticketing.app.cli.servers;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.boot.Main;
import io.ticketing.protocol.HostPort;
import io.ticketing.testing.ChildJvm;
import io.ticketing.testing.TestPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no SIGTERM.")
class RelayStopTest {
    private static final String ACQUIRE = "A\0\1\0\1an ownerk\n";
    private static final String GRANT = "Aa token an ownerk\n";

    @Test
    void aGrantThatIsOnItsWayArrivesAfterSigterm() throws Exception {
        HostPort address = TestPorts.next();
        try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Process relay = ChildJvm.of(Main.class)
                    .process(
                            "relay",
                            "--listen=" + address,
                            "--observer=" + TestPorts.next(),
                            "--server=127.0.0.1:" + port.getLocalPort())
                    .redirectErrorStream(true)
                    .start();
            try {
                assertThat(relay.inputReader().lines().anyMatch(line -> line.startsWith("observers on")))
                        .isTrue();
                try (Socket client = new Socket(address.host(), address.port());
                        Socket server = port.accept()) {
                    pass("HELLO nonce\n", server, client);
                    pass("answer\n" + ACQUIRE, client, server);

                    relay.toHandle().destroy();
                    assertThat(server.getInputStream().read()).isEqualTo(-1);

                    pass(GRANT, server, client);
                }
                assertThat(relay.waitFor()).isZero();
            } finally {
                relay.destroyForcibly();
            }
        }
    }

    private static void pass(String text, Socket from, Socket to) throws IOException {
        from.getOutputStream().write(text.getBytes(US_ASCII));
        to.setSoTimeout(60_000);
        assertThat(to.getInputStream().readNBytes(text.length()))
                .asString(US_ASCII)
                .isEqualTo(text);
    }
}
