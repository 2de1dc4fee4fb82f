package io.ticketing.client;

import io.ticketing.protocol.HostPort;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Remembers which node was last found at each configured address. All connections of a client share one directory. Its
 * entries are only hints, because a load balancer leads to a different node each time. Use it only on the client's
 * event loop.
 */
final class NodeDirectory {
    private final List<HostPort> addresses;
    private final Map<HostPort, NodeName> found = new HashMap<>();

    NodeDirectory(List<HostPort> addresses) {
        this.addresses = new ArrayList<>(addresses);
    }

    void add(HostPort address) {
        addresses.add(address);
    }

    void record(HostPort address, NodeName node) {
        found.values().remove(node);
        found.put(address, node);
    }

    /**
     * Returns the configured address at which the node was found. For a node that has not been found yet, it returns
     * the address that the name suggests, unless another node was found there.
     */
    Optional<HostPort> addressOf(NodeName node) {
        return addresses.stream()
                .filter(address -> node.equals(found.get(address)))
                .findFirst()
                .or(() -> node.guessAmong(addresses).filter(guess -> !found.containsKey(guess)));
    }
}
