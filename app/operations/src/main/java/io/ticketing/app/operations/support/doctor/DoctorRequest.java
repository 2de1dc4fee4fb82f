package io.ticketing.app.operations.support.doctor;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.tunnel.SharedTunnel;
import io.ticketing.app.operations.connection.tunnel.Tunnel;
import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.protocol.WireVersion;
import io.ticketing.tls.ClientTls;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The servers that {@code ticketing doctor} checks, and the credentials that it uses.
 *
 * @param addresses the address of a server, or those of all nodes of a cluster in their configured order, as the user
 *     wrote them; at least one
 * @param observers the observer addresses of the first servers; the others have their client port + 100
 * @param timeout the timeout of each check that waits for the network
 * @param wire the protocol version that the server must speak, or empty to accept either
 * @param readOnly whether to skip the checks that send a request to the client port
 * @param tunnel the way to the servers, which the caller keeps open during the checks
 */
public record DoctorRequest(
        List<String> addresses,
        List<String> observers,
        ClientToken clientToken,
        ObserverToken observerToken,
        Optional<IdentityFingerprint> identity,
        ClientTls tls,
        Duration timeout,
        Optional<WireVersion> wire,
        boolean readOnly,
        SharedTunnel tunnel) {
    public DoctorRequest {
        addresses = List.copyOf(addresses);
        observers = List.copyOf(observers);
    }

    /** Creates a request for all checks, which connects directly and accepts either protocol version. */
    public DoctorRequest(
            List<String> addresses,
            List<String> observers,
            ClientToken clientToken,
            ObserverToken observerToken,
            Optional<IdentityFingerprint> identity,
            ClientTls tls,
            Duration timeout) {
        this(
                addresses,
                observers,
                clientToken,
                observerToken,
                identity,
                tls,
                timeout,
                Optional.empty(),
                false,
                SharedTunnel.DIRECT);
    }

    /** Creates a request for the addresses, tokens and settings of a target, whose tunnel the caller has opened. */
    public static DoctorRequest of(
            Target target,
            Optional<IdentityFingerprint> identity,
            Duration timeout,
            boolean readOnly,
            SharedTunnel tunnel) {
        // For the doctor, a closed observer port is only a warning unless its address was given.
        boolean hasDefaultObservers = target.endpoints().stream()
                .allMatch(node -> node.observer().host().equals(node.client().host())
                        && node.observer().port() == node.client().port() + HostPort.OBSERVER_PORT_OFFSET);
        return new DoctorRequest(
                written(target.clients()),
                hasDefaultObservers ? List.of() : written(target.observers()),
                target.tokens().client(),
                target.tokens().observer(),
                target.identityOr(identity),
                target.tls(),
                timeout,
                target.wire(),
                readOnly,
                tunnel);
    }

    /** Returns the request for these nodes, without observer addresses. It stays read-only if this one is. */
    DoctorRequest forNodes(List<HostPort> nodes, boolean isMarkedReadOnly) {
        return new DoctorRequest(
                written(nodes),
                List.of(),
                clientToken,
                observerToken,
                identity,
                tls,
                timeout,
                wire,
                readOnly || isMarkedReadOnly,
                tunnel);
    }

    private static List<String> written(List<HostPort> addresses) {
        return addresses.stream().map(HostPort::toString).toList();
    }

    boolean isTunnelled() {
        return !tunnel.tunnel().equals(Tunnel.NONE);
    }

    /**
     * Returns the parsed client addresses. An address without a port gets the default port.
     *
     * @throws IllegalArgumentException if an address is invalid
     */
    List<HostPort> clients() {
        return addresses.stream()
                .map(text -> HostPort.parse(text, HostPort.DEFAULT_CLIENT_PORT))
                .toList();
    }
}
