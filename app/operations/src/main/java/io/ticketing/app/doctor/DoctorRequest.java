package io.ticketing.app.doctor;

import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.tls.ClientTls;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What to look at, and with what.
 *
 * @param addresses of a server, or of all nodes of a cluster in slot order, as they were written; at least one
 * @param observers the observer port of each, or empty for the client ports + 100
 * @param patience for each step that waits for the network
 */
public record DoctorRequest(
        List<String> addresses,
        List<String> observers,
        ClientToken clientToken,
        ObserverToken observerToken,
        Optional<IdentityFingerprint> identity,
        ClientTls tls,
        Duration patience) {
    /** Copies the lists. */
    public DoctorRequest {
        addresses = List.copyOf(addresses);
        observers = List.copyOf(observers);
    }

    /**
     * The addresses as they are read: where a port was left out it is the usual one.
     *
     * @throws IllegalArgumentException if one cannot be read
     */
    List<HostPort> clients() {
        return addresses.stream()
                .map(text -> HostPort.parse(text, HostPort.DEFAULT_CLIENT_PORT))
                .toList();
    }
}
