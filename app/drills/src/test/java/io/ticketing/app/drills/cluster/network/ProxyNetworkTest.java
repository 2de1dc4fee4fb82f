package io.ticketing.app.drills.cluster.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ticketing.protocol.HostPort;
import io.ticketing.testing.TestPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class ProxyNetworkTest {
    private static final HostPort ANY = new HostPort("127.0.0.1", 0);
    private static final int PATIENCE_MILLIS = 60_000;
    /** How long to wait before concluding that nothing arrives. Forwarded data arrives much sooner. */
    private static final int SILENCE_MILLIS = 150;

    private final ProxyNetwork network = new ProxyNetwork();
    private ServerSocket target;
    private ProxiedLink link;
    private HostPort port;

    @BeforeEach
    void open() throws IOException {
        target = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
        link = new ProxiedLink(new HostPort("127.0.0.1", target.getLocalPort()));
        port = network.forward(ANY, link);
    }

    @AfterEach
    void close() throws IOException {
        network.close();
        target.close();
    }

    @Test
    void forwardsDataInBothDirections() throws IOException {
        try (Socket near = dial();
                Socket far = answer()) {
            send(near, "there");
            assertThat(receive(far, 5)).isEqualTo("there");
            send(far, "back");
            assertThat(receive(near, 4)).isEqualTo("back");
        }
    }

    @Test
    void aCutHoldsBothWaysBackAndHealingDeliversInOrder() throws IOException {
        try (Socket near = dial();
                Socket far = answer()) {
            greet(near, far);
            link.cut();
            send(near, "one");
            send(near, "two");
            send(far, "back");
            assertSilent(near);
            assertSilent(far);

            link.heal();
            assertThat(receive(far, 6)).isEqualTo("onetwo");
            assertThat(receive(near, 4)).isEqualTo("back");
        }
    }

    @Test
    void cuttingOneDirectionLeavesTheOtherOpen() throws IOException {
        try (Socket near = dial();
                Socket far = answer()) {
            greet(near, far);
            link.toTarget().cut();
            send(near, "lost?");
            send(far, "heard");
            assertThat(receive(near, 5)).isEqualTo("heard");
            assertSilent(far);

            link.toTarget().heal();
            link.fromTarget().cut();
            send(far, "lost?");
            assertThat(receive(far, 5)).isEqualTo("lost?");
            assertSilent(near);
        }
    }

    @Test
    void aConnectionMadeDuringACutReceivesNothingUntilItHeals() throws Exception {
        link.fromTarget().cut();
        try (Socket near = dial()) {
            send(near, "early");
            assertThat(isReached()).isFalse();

            link.heal();
            try (Socket far = answer()) {
                assertThat(receive(far, 5)).isEqualTo("early");
            }
        }
    }

    @Test
    @SuppressWarnings("try") // The test closes a socket early on purpose.
    void closingOneEndDuringACutLeavesTheOtherHalfOpen() throws IOException {
        try (Socket near = dial();
                Socket far = answer()) {
            greet(near, far);
            link.cut();
            send(near, "last");
            near.close();
            assertSilent(far);

            link.heal();
            assertThat(receive(far, 4)).isEqualTo("last");
            assertThat(far.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    @SuppressWarnings("try") // The test closes a socket early on purpose.
    void closingOneEndClosesTheOther() throws IOException {
        try (Socket near = dial();
                Socket far = answer()) {
            greet(near, far);
            far.close();
            assertThat(near.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void anUnreachableTargetClosesTheConnection() throws IOException {
        port = network.forward(ANY, new ProxiedLink(TestPorts.next()));
        try (Socket near = dial()) {
            assertEnded(near);
        }
    }

    @Test
    void everyByteArrivesWhileTheLinkIsCutAndHealedOverAndOver() throws Exception {
        byte[] sent = new byte[4_000_000];
        new Random(5).nextBytes(sent);
        try (Socket near = dial();
                Socket far = answer()) {
            CompletableFuture<Void> sending = CompletableFuture.runAsync(() -> write(near, sent));
            byte[] received = new byte[sent.length];
            for (int at = 0; at < received.length; ) {
                link.cut();
                link.heal();
                at += far.getInputStream().read(received, at, received.length - at);
            }
            sending.get();
            assertThat(received).isEqualTo(sent);
        }
    }

    @Test
    void anAddressInUseIsReported() {
        assertThatThrownBy(() -> network.forward(link.target(), link))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(link.target().toString());
    }

    private Socket dial() throws IOException {
        Socket socket = new Socket(port.host(), port.port());
        socket.setSoTimeout(PATIENCE_MILLIS);
        return socket;
    }

    private Socket answer() throws IOException {
        target.setSoTimeout(PATIENCE_MILLIS);
        Socket socket = target.accept();
        socket.setSoTimeout(PATIENCE_MILLIS);
        return socket;
    }

    private boolean isReached() throws IOException {
        target.setSoTimeout(SILENCE_MILLIS);
        try (Socket _ = target.accept()) {
            return true;
        } catch (SocketTimeoutException nobody) {
            return false;
        }
    }

    /** Exchanges data, so that the connection is established before anything is cut. */
    private static void greet(Socket near, Socket far) throws IOException {
        send(near, "a");
        assertThat(receive(far, 1)).isEqualTo("a");
    }

    private static void send(Socket socket, String text) {
        write(socket, text.getBytes(StandardCharsets.US_ASCII));
    }

    private static void write(Socket socket, byte[] bytes) {
        try {
            socket.getOutputStream().write(bytes);
        } catch (IOException failed) {
            throw new IllegalStateException(failed);
        }
    }

    private static String receive(Socket socket, int count) throws IOException {
        return new String(socket.getInputStream().readNBytes(count), StandardCharsets.US_ASCII);
    }

    private static void assertSilent(Socket socket) throws IOException {
        socket.setSoTimeout(SILENCE_MILLIS);
        assertThatThrownBy(() -> socket.getInputStream().read()).isInstanceOf(SocketTimeoutException.class);
        socket.setSoTimeout(PATIENCE_MILLIS);
    }

    /** Asserts that the peer has closed or reset the connection. */
    private static void assertEnded(Socket socket) throws IOException {
        try {
            while (socket.getInputStream().read() >= 0) {
                // Discard the data that arrives before the end.
            }
        } catch (SocketException reset) {
            assertThat(reset).isNotInstanceOf(SocketTimeoutException.class);
        }
    }
}
