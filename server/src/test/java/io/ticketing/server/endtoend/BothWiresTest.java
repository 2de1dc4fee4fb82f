package io.ticketing.server.endtoend;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.protocol.WireVersion;
import java.io.IOException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/**
 * Tests the server's first handshake message in each wire protocol version, and clients of both versions on one lock
 * table.
 */
class BothWiresTest {
    @AutoClose
    private final TestServer server = TestServer.start();

    @Test
    void theWire04HelloContainsSingleModeAndAFreshNonce() throws IOException {
        byte[] start = Frames.all("TCKCLI3\0".getBytes(US_ASCII), new byte[] {0, 3, 0, (byte) 0xFF});
        try (RawSocket one = server.beforeHandshake(WireVersion.V0_4);
                RawSocket other = server.beforeHandshake(WireVersion.V0_4)) {
            one.expect(start);
            other.expect(start);
            assertThat(one.read(16)).isNotEqualTo(other.read(16));
        }
    }

    @Test
    void theWire03HelloIsALineWithAFreshNonce() throws IOException {
        try (RawSocket one = server.beforeHandshake(WireVersion.V0_3);
                RawSocket other = server.beforeHandshake(WireVersion.V0_3)) {
            // Our client recognises our server by this exact form.
            assertThat(one.readLine()).matches("TICKETING [0-9a-f]{32}").isNotEqualTo(other.readLine());
        }
    }

    @Test
    void waitersOfBothWiresAreServedInTheOrderOfTheirArrivalWithTokensOfOneSeries() throws IOException {
        try (RawSocket old = server.client(WireVersion.V0_3);
                RawSocket young = server.client(WireVersion.V0_4)) {
            young.exchange(Frames04.acquire(1, 0, 30, "k"), Frames04.granted(1, 1));
            old.send(Frames.acquire(60, 30, 7, "k"));
            server.awaitWaiters(1);
            young.send(Frames04.acquire(2, 60, 30, "k"));
            server.awaitWaiters(2);

            young.exchange(Frames04.release(3, 1, "k"), Frames04.released(3));
            old.expect(Frames.granted(2, 7, "k"));
            assertThat(server.waiters()).isOne();
            old.exchange(Frames.release(2, "k"), Frames.released(2, "k"));
            young.expect(Frames04.granted(2, 3));
        }
    }
}
