package io.ticketing.server.config;

import io.ticketing.protocol.AddressText;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.stream.IntStream;

/** Reads the addresses of a cluster's nodes. */
final class NodeAddresses {
    private NodeAddresses() {}

    /**
     * The client addresses in their order.
     *
     * @throws IllegalArgumentException with a sentence for people
     */
    static List<HostPort> clients(String text) {
        return findable(AddressText.splitWithHosts(text).stream()
                .map(part -> AddressText.read(part, HostPort.DEFAULT))
                .toList());
    }

    /**
     * Where the logs of these nodes listen: a port alone is on its node's host, a host alone has the conventional port.
     *
     * @throws IllegalArgumentException with a sentence for people
     */
    static List<HostPort> logs(String text, List<HostPort> clients) {
        List<String> parts = AddressText.splitFor(text, clients.size());
        if (parts.size() != clients.size()) {
            throw new IllegalArgumentException("Here are " + parts.size() + " addresses for " + clients.size()
                    + " nodes; name one for each, in the order of the peers.");
        }
        return findable(IntStream.range(0, parts.size())
                .mapToObj(slot -> AddressText.read(parts.get(slot), usualLog(clients.get(slot))))
                .toList());
    }

    private static HostPort usualLog(HostPort client) {
        int port = client.port() + ClusterNode.RAFT_PORT_OFFSET;
        return client.withPort(port > 65_535 ? 0 : port);
    }

    private static List<HostPort> findable(List<HostPort> addresses) {
        for (HostPort address : addresses) {
            if (address.port() == 0) {
                throw new IllegalArgumentException(
                        "The others cannot find " + address + ", port 0 takes any; name the node's port.");
            }
            AddressText.checkWhole(address.host());
        }
        return addresses;
    }
}
