package io.ticketing.app.state;

import io.ticketing.protocol.HostPort;

/**
 * Where one server, or one node of a cluster, is reached.
 *
 * @param client where requests go
 * @param observer where the live state comes from
 */
public record Endpoint(HostPort client, HostPort observer) {
    /** With the observer port where convention puts it. */
    public static Endpoint at(HostPort client) {
        return new Endpoint(client, client.observerByConvention());
    }

    /** Whether both addresses name the same host in the same way. */
    public boolean isOnOneHost() {
        return client.withPort(observer.port()).equals(observer);
    }

    /** Whether the observer port is where convention puts it. */
    public boolean isByConvention() {
        return isOnOneHost() && observer.port() == client.port() + HostPort.OBSERVER_PORT_OFFSET;
    }
}
