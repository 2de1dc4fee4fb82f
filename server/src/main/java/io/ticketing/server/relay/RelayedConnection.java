package io.ticketing.server.relay;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;

/**
 * A client's connection through the relay.
 *
 * @param id the relay's number for the connection; numbers start at 1 and are never reused
 * @param node the {@linkplain RelayRoute#node index of the node} that the connection leads to
 * @param client the client's numeric address and its port
 * @param relay the relay's numeric address and port at which the client connected
 */
public record RelayedConnection(long id, int node, HostPort client, HostPort relay, WireVersion wire) {}
