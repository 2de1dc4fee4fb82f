package io.ticketing.observer;

import io.ticketing.protocol.HostPort;
import io.ticketing.tls.ClientTls;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.LongSupplier;

/**
 * The address, credentials and timeouts for watching a server. Start with {@link #to} and adjust the result.
 *
 * @param observerToken the observer token, which is not the client token; {@link ObserverToken#NONE} if the server
 *     requires none
 * @param tls whether to use TLS, and which certificates to trust
 * @param observerName the name that appears in the server's log and statistics
 * @param handshakeTimeout the time limit for connecting, and again for the server to accept the session
 * @param pingEvery the interval between measurements of the round trip
 * @param nanoTime the monotonic clock for all instants that the session reports
 * @param wall the local wall clock, which is used to compute the offset of the server's wall clock
 */
public record ObserverOptions(
        HostPort address,
        ObserverToken observerToken,
        ClientTls tls,
        String observerName,
        Duration handshakeTimeout,
        Duration pingEvery,
        LongSupplier nanoTime,
        InstantSource wall) {
    /**
     * Returns the default options: no token, no TLS, a handshake timeout of 10 s, one ping a second, and the system
     * clocks.
     */
    public static ObserverOptions to(HostPort address, String observerName) {
        return new ObserverOptions(
                address,
                ObserverToken.NONE,
                new ClientTls.Off(),
                observerName,
                Duration.ofSeconds(10),
                Duration.ofSeconds(1),
                System::nanoTime,
                InstantSource.system());
    }

    /** Returns a copy with this observer token. */
    public ObserverOptions withObserverToken(ObserverToken token) {
        return new ObserverOptions(address, token, tls, observerName, handshakeTimeout, pingEvery, nanoTime, wall);
    }

    /** Returns a copy with this TLS setting. */
    public ObserverOptions withTls(ClientTls choice) {
        return new ObserverOptions(
                address, observerToken, choice, observerName, handshakeTimeout, pingEvery, nanoTime, wall);
    }
}
