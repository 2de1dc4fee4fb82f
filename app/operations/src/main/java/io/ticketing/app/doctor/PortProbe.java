package io.ticketing.app.doctor;

import io.ticketing.net.ConnectFailure;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;

/** What came of one connection to a port, on which nothing was sent. */
sealed interface PortProbe {
    /** It was made, in this time. */
    record Open(long nanos) implements PortProbe {}

    /** The host answers that nothing listens there. */
    record Closed() implements PortProbe {}

    /** The host was not reached; the sentence says how that showed. */
    record Unreachable(String sentence) implements PortProbe {}

    /** Connects, and waits for that. */
    static PortProbe of(InetSocketAddress address, Duration patience) {
        long start = System.nanoTime();
        try (Socket socket = new Socket()) {
            socket.connect(address, (int) patience.toMillis());
            return new Open(System.nanoTime() - start);
        } catch (SocketTimeoutException silent) {
            return new Unreachable(
                    address.getAddress().getHostAddress() + " does not answer within " + patience.toSeconds() + " s.");
        } catch (IOException failed) {
            return ConnectFailure.isRefusal(failed, System.nanoTime() - start)
                    ? new Closed()
                    : new Unreachable(failed.getMessage() + ".");
        }
    }
}
