package io.ticketing.server.relay;

import io.ticketing.protocol.HostPort;
import io.ticketing.server.config.BindAddress;

/**
 * One port of the relay, and the server's port behind it. A node that serves both wires has two routes.
 *
 * @param node the node's index in the cluster's list of peers, or 0 for a single server
 * @param listen where the relay listens; port 0 selects a free port
 * @param server where the relay connects
 * @param advertised how clients spell {@code listen}, which the relay writes into the redirects of wire 0.3. If its
 *     host is a wildcard address, the relay writes the IP address at which the client connected
 */
public record RelayRoute(int node, HostPort listen, HostPort server, HostPort advertised) {
    /** Creates a route whose clients spell the relay's address as {@code listen} does. */
    public RelayRoute(int node, HostPort listen, HostPort server) {
        this(node, listen, server, listen);
    }

    /** Returns the address under which the client of this connection knows the route. */
    HostPort advertisedTo(RelayedConnection connection) {
        return BindAddress.isWildcard(advertised) ? connection.relay().withPort(advertised.port()) : advertised;
    }

    RelayRoute boundTo(HostPort bound) {
        return new RelayRoute(
                node, bound, server, advertised.port() == 0 ? advertised.withPort(bound.port()) : advertised);
    }
}
