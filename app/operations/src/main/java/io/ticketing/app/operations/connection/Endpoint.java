package io.ticketing.app.operations.connection;

import io.ticketing.protocol.HostPort;

/**
 * The addresses of a single server, or of one node of a cluster.
 *
 * @param client the address to which requests are sent
 * @param observer the observer address, from which the live state is read
 */
public record Endpoint(HostPort client, HostPort observer) {
    /** Returns the addresses of a server whose observer port has the default offset from this client port. */
    public static Endpoint at(HostPort client) {
        return new Endpoint(client, client.observerByConvention());
    }

    /** Returns whether both addresses have the same host, spelled in the same way. */
    public boolean isOnOneHost() {
        return client.withPort(observer.port()).equals(observer);
    }

    /** Returns whether the observer port is on the same host and has the default offset from the client port. */
    public boolean hasDefaultObserverPort() {
        return isOnOneHost() && observer.port() == client.port() + HostPort.OBSERVER_PORT_OFFSET;
    }
}
