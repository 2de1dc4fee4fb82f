package io.ticketing.server.relay;

import io.ticketing.server.net.ServerTls;
import io.ticketing.tls.ClientTls;
import java.util.List;
import java.util.Optional;

/**
 * The settings of a {@link Relay}.
 *
 * @param clientSideTls the certificate that the relay presents to clients; the caller closes it
 * @param serverSideTls whether the relay uses TLS to connect to the servers, and which certificates it trusts
 * @param maxConnections the number of client connections that may stay; further ones get spare seats
 */
public record RelayOptions(
        List<RelayRoute> routes, Optional<ServerTls> clientSideTls, ClientTls serverSideTls, int maxConnections) {
    public static final int DEFAULT_MAX_CONNECTIONS = 10_000;

    public RelayOptions {
        routes = List.copyOf(routes);
    }

    /** Returns the settings for these routes without TLS. */
    public static RelayOptions plain(List<RelayRoute> routes) {
        return new RelayOptions(routes, Optional.empty(), new ClientTls.Off(), DEFAULT_MAX_CONNECTIONS);
    }
}
