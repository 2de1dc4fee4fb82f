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
 * Chooses the addresses to which requests are sent. For a cluster, it prefers the addresses that the nodes advertise,
 * because a node uses these to redirect clients to the leader. If the operator entered several addresses that the nodes
 * do not advertise, the operator's addresses are used.
 */
final class ClientAddresses {
    private ClientAddresses() {}

    /**
     * Returns the client addresses for the current state.
     *
     * @param before the addresses that have been used so far
     */
    static List<HostPort> of(Target target, Nodes nodes, ConnectionState client, List<HostPort> before) {
        return nodes.all().stream()
                .filter(node -> node.isOfCluster() && !node.isRefused())
                .findFirst()
                .flatMap(node -> advertised(target, node.facts().welcome(), client, before))
                .orElseGet(target::clients);
    }

    private static Optional<List<HostPort>> advertised(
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
        // Changing the addresses reconnects the client. Keep the choice while it reconnects, or the addresses would
        // alternate forever.
        return each.contains(before) && !(client instanceof ConnectionState.Connected)
                ? Optional.of(before)
                : forClientWire(target.client(), welcome, client, each);
    }

    /**
     * Chooses the addresses when the operator entered a single address that the nodes do not advertise, such as a host
     * name for an IP address. It picks the advertised addresses for the protocol version that the client speaks or,
     * until the client has connected, those with the same port.
     */
    private static Optional<List<HostPort>> forClientWire(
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
