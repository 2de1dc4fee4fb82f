package io.ticketing.net;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * Tries the addresses of a host one after the other, for code that uses blocking sockets. This class is thread-safe.
 */
public final class BlockingDialer {
    private BlockingDialer() {}

    /** Connects to one address, and closes its own socket if that fails. */
    @FunctionalInterface
    public interface Connector<T> {
        /** Returns the connection, or throws if none is established within the timeout, which is at least 1 ms. */
        T connect(InetSocketAddress address, int timeoutMillis) throws IOException;
    }

    /**
     * Returns the connection to the first address that accepts one.
     *
     * @param addresses at least one address, as {@link InetAddress#getAllByName} returns them
     * @param timeout the time limit for all addresses together; each gets an equal share
     * @throws IOException if no address accepts. It is a refused connection if there was one, because that is the most
     *     informative error, and otherwise the first error. An interrupted thread gets the error of the address that it
     *     was trying
     */
    public static <T> T connect(List<InetAddress> addresses, int port, Duration timeout, Connector<T> connector)
            throws IOException {
        int shareMillis = (int) Math.max(1, timeout.toMillis() / addresses.size());
        IOException failure = null;
        for (InetAddress address : addresses) {
            try {
                return connector.connect(new InetSocketAddress(address, port), shareMillis);
            } catch (IOException failed) {
                if (Thread.currentThread().isInterrupted()) {
                    throw failed;
                }
                failure = ConnectFailure.moreInformative(failure, failed);
            }
        }
        throw Objects.requireNonNull(failure);
    }
}
