package io.ticketing.app.operations.state;

import io.ticketing.app.operations.connection.Target;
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
 * Chooses the addresses to which requests are sent. They always include the addresses that the operator entered, among
 * which the client finds the leader. The addresses that the nodes advertise are added if the operator entered some of
 * them, or entered a single other address and the advertised hosts have proved to be reachable. Behind a tunnel or a
 * load balancer they usually are not, and may even belong to another server.
 */
public final class ClientAddresses {
    private ClientAddresses() {}

    /**
     * Returns the client addresses for the current state.
     *
     * @param before the addresses that have been used so far
     */
    static List<HostPort> of(Target target, Nodes nodes, ConnectionState client, List<HostPort> before) {
        return members(nodes)
                .findFirst()
                .flatMap(node -> withAdvertised(target, nodes, node.facts().welcome(), client, before))
                .orElseGet(target::clients);
    }

    /** Returns the client addresses that the cluster's nodes advertise, for all protocol versions. */
    static Stream<HostPort> advertised(Nodes nodes) {
        return members(nodes)
                .flatMap(node -> node.facts().welcome().getNodesList().stream())
                .flatMap(node -> node.getListenersList().stream())
                .map(Listener::getAddress)
                // This runs at every step of the store, and all nodes list the same addresses.
                .distinct()
                .flatMap(address -> NodeDiscovery.read(address, HostPort.DEFAULT_CLIENT_PORT).stream());
    }

    /** Returns the client addresses in the order of the slots, once for each wire that all nodes serve. */
    public static List<List<HostPort>> ofEachWire(Welcome welcome) {
        return wires(welcome)
                .map(wire -> addresses(welcome, wire))
                .filter(list -> list.size() == welcome.getNodesCount())
                .toList();
    }

    static String nameOf(String address, Nodes nodes) {
        Stream<String> entered = nodes.all().stream()
                .filter(node ->
                        nodes.isCluster() && node.endpoint().client().toString().equals(address))
                .map(NodeState::name);
        Stream<String> advertised = members(nodes)
                .flatMap(node -> ofEachWire(node.facts().welcome()).stream())
                .map(list -> list.stream().map(HostPort::toString).toList().indexOf(address))
                .filter(slot -> slot >= 0)
                .map(NodeState::nameOf);
        return Stream.concat(advertised, entered).findFirst().orElse(address);
    }

    private static Stream<NodeState> members(Nodes nodes) {
        return nodes.all().stream().filter(node -> node.isOfCluster() && !node.isRefused());
    }

    private static Optional<List<HostPort>> withAdvertised(
            Target target, Nodes nodes, Welcome welcome, ConnectionState client, List<HostPort> before) {
        List<HostPort> named = target.clients();
        List<List<HostPort>> each = ofEachWire(welcome);
        Optional<List<HostPort>> matching = each.stream()
                .filter(list -> new HashSet<>(list).containsAll(named))
                .findFirst();
        if (matching.isPresent() || named.size() > 1 || members(nodes).noneMatch(NodeState::isDiscovered)) {
            return matching;
        }
        // Changing the addresses reconnects the client. Keep the choice while it reconnects, or the addresses would
        // alternate forever.
        if (each.stream().anyMatch(before::containsAll) && !(client instanceof ConnectionState.Connected)) {
            return Optional.of(before);
        }
        return forClientWire(target.client(), welcome, client, each)
                .map(list -> Stream.concat(list.stream(), named.stream()).toList());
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

    /** Returns the node's address for a wire. A relay names no wire, because it passes on either. */
    private static Optional<HostPort> address(NodeAddress node, String wire) {
        return node.getListenersList().stream()
                .filter(listener ->
                        listener.getWire().equals(wire) || listener.getWire().isEmpty())
                .findFirst()
                .flatMap(listener -> NodeDiscovery.read(listener.getAddress(), HostPort.DEFAULT_CLIENT_PORT));
    }
}
