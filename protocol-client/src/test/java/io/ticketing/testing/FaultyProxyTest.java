package io.ticketing.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class FaultyProxyTest {
    private static final int PATIENCE_MILLIS = 60_000;

    @AutoClose
    private final ServerSocket port;

    private final HostPort address;

    FaultyProxyTest() throws IOException {
        port = new ServerSocket(0, 8, InetAddress.ofLiteral("127.0.0.1"));
        port.setSoTimeout(PATIENCE_MILLIS);
        address = new HostPort("127.0.0.1", port.getLocalPort());
    }

    @Test
    void aCutEndsBothSidesAndTheNextConnectionWorks() throws IOException {
        try (FaultyProxy proxy = FaultyProxy.to(address)) {
            for (int round = 0; round < 2; round++) {
                try (Socket client = connect(proxy);
                        Socket server = accept()) {
                    assertCarriesBothWays(client, server);
                    proxy.cut();
                    assertThat(client.getInputStream().read()).isEqualTo(-1);
                    assertThat(server.getInputStream().read()).isEqualTo(-1);
                }
            }
        }
    }

    @Test
    void afterAResetNeitherSideCanWrite() throws IOException {
        try (FaultyProxy proxy = FaultyProxy.to(address);
                Socket client = connect(proxy);
                Socket server = accept()) {
            assertCarriesBothWays(client, server);
            proxy.reset();
            for (Socket end : List.of(client, server)) {
                assertThatThrownBy(() -> end.getInputStream().read()).isInstanceOf(SocketException.class);
                assertThatThrownBy(() -> end.getOutputStream().write(1)).isInstanceOf(SocketException.class);
            }
        }
    }

    @Test
    void slowBytesArriveBeforeAHalfCloseEndsBothSides() throws IOException {
        Duration delay = Duration.ofMillis(30);
        for (Transfer slow : List.of(Transfer.delayed(delay), Transfer.limited(100))) {
            try (FaultyProxy proxy = FaultyProxy.to(address, slow, Transfer.PLAIN);
                    Socket client = connect(proxy);
                    Socket server = accept()) {
                long startNanos = System.nanoTime();
                client.getOutputStream().write(new byte[] {1, 2, 3});
                client.shutdownOutput();

                assertThat(server.getInputStream().readAllBytes()).containsExactly(1, 2, 3);
                assertThat(System.nanoTime() - startNanos).isGreaterThanOrEqualTo(delay.toNanos());
                assertThat(client.getInputStream().read()).isEqualTo(-1);
            }
        }
    }

    @Test
    void aBalancerHangsUpForAServerThatIsDownAndThenTakesTheNext() throws IOException {
        HostPort near = TestPorts.next();
        try (FaultyProxy proxy = FaultyProxy.onPort(near.port(), List.of(TestPorts.next(), address));
                Socket first = connect(proxy)) {
            assertThat(proxy.address()).isEqualTo(near);
            assertThat(first.getInputStream().read()).isEqualTo(-1);
            try (Socket second = connect(proxy);
                    Socket server = accept()) {
                assertCarriesBothWays(second, server);
            }
        }
    }

    private static void assertCarriesBothWays(Socket client, Socket server) throws IOException {
        client.getOutputStream().write(1);
        assertThat(server.getInputStream().read()).isEqualTo(1);
        server.getOutputStream().write(2);
        assertThat(client.getInputStream().read()).isEqualTo(2);
    }

    private static Socket connect(FaultyProxy proxy) throws IOException {
        Socket client = new Socket(proxy.address().host(), proxy.address().port());
        client.setSoTimeout(PATIENCE_MILLIS);
        return client;
    }

    private Socket accept() throws IOException {
        Socket server = port.accept();
        server.setSoTimeout(PATIENCE_MILLIS);
        return server;
    }
}
