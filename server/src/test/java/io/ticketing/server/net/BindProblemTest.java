package io.ticketing.server.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class BindProblemTest {
    @ParameterizedTest
    @MethodSource("failures")
    void aFailureNamesThePortTheReasonAndTheFix(String host, Throwable failure, String reason, boolean isTransient) {
        IOException problem =
                BindProblem.of("the 0.3 listener", new HostPort(host, 80), "--listen 0.3=HOST:PORT", failure);

        assertThat(problem instanceof TransientStartException).isEqualTo(isTransient);
        assertThat(problem.getMessage())
                .startsWith("Cannot open the 0.3 listener on " + host + ":80: ")
                .contains(reason, "--listen 0.3=HOST:PORT")
                .endsWith(".");
    }

    private static Throwable inUse() throws IOException {
        try (ServerSocket first = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ServerSocket second = new ServerSocket()) {
            return catchThrowable(() -> second.bind(first.getLocalSocketAddress()));
        }
    }

    static Stream<Arguments> failures() throws IOException {
        return Stream.of(
                Arguments.of("127.0.0.1", inUse(), "the port is in use", false),
                Arguments.of("192.0.2.1", new BindException("요청한 주소를 배정할 수 없습니다"), "no such address", true),
                Arguments.of("127.0.0.1", new BindException("Keine Berechtigung"), "no permission for port 80", false),
                Arguments.of(
                        "host.example",
                        new UnknownHostException("host.example"),
                        "the host name host.example cannot be resolved",
                        true),
                Arguments.of(
                        "127.0.0.1",
                        new SocketException("Protocol family unavailable"),
                        "Protocol family unavailable",
                        false));
    }
}
