package io.ticketing.app.operations.support.doctor;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.net.BlockingDialer;
import io.ticketing.net.ConnectFailure;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/** The result of opening a connection to a port without sending anything. */
sealed interface PortProbe {
    /** The connection to this address succeeded and took this many nanoseconds. */
    record Open(InetSocketAddress address, long nanos) implements PortProbe {}

    /** The host refused the connection, because nothing listens on the port. */
    record Closed() implements PortProbe {}

    /** The host could not be reached. */
    record Unreachable(Problem problem) implements PortProbe {}

    /** Resolves the host and connects to the first of its addresses that accepts. */
    static PortProbe of(HostPort address, Duration patience) {
        try {
            return of(List.of(InetAddress.getAllByName(address.host())), address.port(), patience);
        } catch (UnknownHostException unknown) {
            return new Unreachable(AppProblem.of("doctor.name.unknown", address.host()));
        }
    }

    /** Connects to the first of these addresses that accepts. Blocks until the attempt has ended. */
    static PortProbe of(List<InetAddress> addresses, int port, Duration patience) {
        long start = System.nanoTime();
        try {
            return BlockingDialer.connect(addresses, port, patience, PortProbe::open);
        } catch (SocketTimeoutException silent) {
            return new Unreachable(AppProblem.of(
                    "doctor.connection.silent",
                    addresses.stream().map(InetAddress::getHostAddress).collect(Collectors.joining(", ")),
                    patience.toSeconds()));
        } catch (IOException failed) {
            return ConnectFailure.isRefusal(failed, System.nanoTime() - start)
                    ? new Closed()
                    : new Unreachable(Problem.verbatim(failed.getMessage() + "."));
        }
    }

    private static Open open(InetSocketAddress address, int timeoutMillis) throws IOException {
        long start = System.nanoTime();
        try (Socket socket = new Socket()) {
            socket.connect(address, timeoutMillis);
            return new Open(address, System.nanoTime() - start);
        }
    }
}
