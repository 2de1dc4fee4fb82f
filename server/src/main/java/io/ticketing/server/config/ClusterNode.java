package io.ticketing.server.config;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import java.util.Map;

/**
 * The addresses of one cluster node. Immutable.
 *
 * @param clients the client address for each wire protocol version (at least one), spelled exactly as in the clients'
 *     configuration
 * @param raft the address that the other nodes use
 * @param observer the default address of the observer port, which the node itself may replace
 */
public record ClusterNode(Map<WireVersion, HostPort> clients, HostPort raft, HostPort observer) {
    /** The default raft port is the client port plus this offset. */
    public static final int RAFT_PORT_OFFSET = 200;

    public ClusterNode {
        clients = Map.copyOf(clients);
    }
}
