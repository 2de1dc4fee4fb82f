package io.ticketing.app.state;

import io.ticketing.client.ConnectionState;
import io.ticketing.observer.proto.Listener;
import io.ticketing.observer.proto.NodeAddress;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.HostPort;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Where requests go: to all nodes, by the addresses that the nodes themselves have for each other, since a node names the
 * leader by those. What the operator named stays where the nodes tell something else.
 */
final class ClientAddresses {
    private ClientAddresses() {}

    /** @param before where they went until now */
    static List<HostPort> of(Target target, Nodes nodes, ConnectionState client, List<HostPort> before) {
        return nodes.all().stream()
                .filter(node -> node.isOfCluster() && !node.isRefused())
                .findFirst()
                .flatMap(node -> told(target, node.facts().welcome(), client, before))
                .orElseGet(target::clients);
    }

    private static Optional<List<HostPort>> told(
            Target target, Welcome welcome, ConnectionState client, List<HostPort> before) {
        List<HostPort> named = target.clients();
        List<List<HostPort>> each = wires(welcome)
                .map(wire -> addresses(welcome, wire))
                .filter(list -> list.size() == welcome.getNodesCount())
                .toList();
        Optional<List<HostPort>> matching = each.stream()
                .filter(list -> new HashSet<>(list).containsAll(named))
                .findFirst();
        if (matching.isPresent() || named.size() > 1) {
            return matching;
        }
        // Other addresses mean a new connection; what the wire has decided must outlast that, or it would go round and
        // round.
        return each.contains(before) && !(client instanceof ConnectionState.Connected)
                ? Optional.of(before)
                : ofWireSpoken(target.client(), welcome, client, each);
    }

    /**
     * One address that the nodes do not have, such as the name of one that they know by number: the wire decides, and until that is
     * known the port.
     */
    private static Optional<List<HostPort>> ofWireSpoken(
            HostPort named, Welcome welcome, ConnectionState client, List<List<HostPort>> each) {
        if (client instanceof ConnectionState.Connected connected) {
            return Optional.of(addresses(welcome, connected.wire().label()))
                    .filter(list -> list.size() == welcome.getNodesCount());
        }
        return each.stream()
                .filter(list -> each.size() == 1 || list.stream().anyMatch(node -> node.port() == named.port()))
                .findFirst();
    }

    private static Stream<String> wires(Welcome welcome) {
        return welcome.getNodesList().stream()
                .flatMap(node -> node.getListenersList().stream())
                .map(Listener::getWire)
                .distinct();
    }

    private static List<HostPort> addresses(Welcome welcome, String wire) {
        return welcome.getNodesList().stream()
                .flatMap(node -> address(node, wire).stream())
                .toList();
    }

    private static Optional<HostPort> address(NodeAddress node, String wire) {
        return node.getListenersList().stream()
                .filter(listener -> listener.getWire().equals(wire))
                .findFirst()
                .flatMap(listener -> NodeDiscovery.read(listener.getAddress(), HostPort.DEFAULT_CLIENT_PORT));
    }
}
