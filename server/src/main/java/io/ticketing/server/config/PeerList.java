package io.ticketing.server.config;

import io.ticketing.protocol.AddressText;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.TypedText;
import io.ticketing.protocol.WireVersion;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The client addresses of a cluster's nodes for one wire protocol version.
 *
 * @param addresses one address per node; a node has the same index in every list
 */
record PeerList(WireVersion wire, List<HostPort> addresses) {
    private static final String EXAMPLE = "write it like 0.4=10.0.0.1:5225,10.0.0.2:5225,10.0.0.3:5225.";

    /**
     * Parses {@code [WIRE=]HOST:PORT,HOST:PORT,...}. The wire protocol version defaults to 0.3, which existing
     * deployments use.
     */
    static PeerList parse(String typed) {
        String text = TypedText.plain(typed);
        int equals = text.indexOf('=');
        WireVersion wire = equals < 0 ? WireVersion.V0_3 : Listener.wire(text.substring(0, equals), EXAMPLE);
        List<HostPort> clients = findable(AddressText.splitWithHosts(text.substring(equals + 1)).stream()
                .map(part -> AddressText.read(part, HostPort.DEFAULT))
                .toList());
        if (clients.size() != 3 && clients.size() != 5) {
            throw new IllegalArgumentException("A cluster has 3 or 5 nodes, not " + clients.size()
                    + ". List each node's address once, including this node's, separated by commas.");
        }
        return new PeerList(wire, clients);
    }

    List<HostPort> defaultObserverAddresses() {
        return above(HostPort.OBSERVER_PORT_OFFSET, "observer port", "");
    }

    List<HostPort> defaultRaftAddresses() {
        return above(
                ClusterNode.RAFT_PORT_OFFSET,
                "raft port",
                ", or set the raft ports with " + ServerSettings.RAFT.flag());
    }

    private List<HostPort> above(int offset, String what, String orElse) {
        for (HostPort client : addresses) {
            if (client.port() + offset > 65_535) {
                throw new IllegalArgumentException("The " + what + " of the node " + client + " is its client port + "
                        + offset + ", which is above 65535. Use client ports of at most " + (65_535 - offset) + orElse
                        + ".");
            }
        }
        return addresses.stream()
                .map(client -> client.withPort(client.port() + offset))
                .toList();
    }

    /**
     * Parses the raft addresses of these nodes. A missing host defaults to the node's client host, and a missing port
     * to its client port plus 200.
     */
    List<HostPort> raftAddresses(String text) {
        List<String> parts = AddressText.splitFor(text, addresses.size());
        if (parts.size() != addresses.size()) {
            throw new IllegalArgumentException("There are " + parts.size() + " addresses for " + addresses.size()
                    + " nodes. List one address per node, in the order of the peers.");
        }
        return findable(IntStream.range(0, parts.size())
                .mapToObj(slot -> AddressText.read(parts.get(slot), defaultRaftAddress(addresses.get(slot))))
                .toList());
    }

    private static HostPort defaultRaftAddress(HostPort client) {
        int port = client.port() + ClusterNode.RAFT_PORT_OFFSET;
        return client.withPort(port > 65_535 ? 0 : port);
    }

    private static List<HostPort> findable(List<HostPort> addresses) {
        for (HostPort address : addresses) {
            if (address.port() == 0) {
                throw new IllegalArgumentException("The other nodes cannot reach " + address
                        + ", because port 0 picks a random port. Specify a fixed port.");
            }
            AddressText.checkWhole(address.host());
        }
        return addresses;
    }
}
