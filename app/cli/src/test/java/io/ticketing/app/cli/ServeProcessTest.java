package io.ticketing.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.sandbox.Servers;
import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.testing.TestPorts;
import java.io.BufferedReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServeProcessTest {
    @Test
    void aServerProcessSaysWhereItServesAndStopsCleanlyOnSigterm() throws Exception {
        Process process = TicketingProcess.of("serve", "--listen", "0.3=127.0.0.1:0", "--observer", "off")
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
            // SIGTERM by the handle: Process.destroy would close the stream that is still to be read.
            process.toHandle().destroy();
            assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
            assertThat(process.exitValue()).isZero();
            assertThat(lines.readLine()).isEqualTo("stopped");
        } finally {
            process.destroyForcibly();
        }
    }

    @ParameterizedTest
    @CsvSource({"info, 1", "error, 0"})
    @Tag("clusters")
    void itsLogHasTheFormatAndTheLevelAskedFor(String level, int refusals) throws Exception {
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
