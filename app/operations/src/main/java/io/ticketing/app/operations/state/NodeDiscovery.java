package io.ticketing.app.operations.state;

import io.ticketing.app.operations.connection.Endpoint;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.observer.proto.Mode;
import io.ticketing.observer.proto.NodeAddress;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Determines the nodes of a cluster from the addresses that the operator entered and from the welcome message that each
 * node sends on a new connection.
 */
public final class NodeDiscovery {
    /** More nodes than any cluster has. Further nodes in a welcome message are ignored. */
    public static final int MAX_NODES = 9;

    private static final int MAX_PORT = 65_535;

    private NodeDiscovery() {}

    /**
     * Returns the nodes after one node's welcome message. That node is refused if it does not belong to the cluster;
     * otherwise the nodes that it lists are added.
     */
    static List<NodeState> after(List<NodeState> nodes, NodeState welcomed) {
        Optional<Problem> mismatch = membershipProblem(nodes, welcomed);
        if (mismatch.isPresent()) {
            return replaced(nodes, welcomed.withLink(new Link.Refused(mismatch.get())));
        }
        if (!welcomed.isOfCluster()) {
            return replaced(nodes, welcomed);
        }
        NodeState placed = welcomed.withSlot(welcomed.facts().welcome().getSlot());
        return inOrder(withOthers(withoutSlotConflicts(replaced(nodes, placed), placed), placed));
    }

    /**
     * Returns the nodes after one of them has reported the observer ports of all. A node that does not answer at its
     * address gets the reported one, unless the operator has chosen that address.
     */
    static List<NodeState> withReportedPorts(List<NodeState> nodes, NodeState told) {
        List<NodeState> next = nodes;
        for (NodeState node : nodes) {
            Optional<HostPort> reported = isMovable(node, told) ? reportedAddress(node.slot(), told) : Optional.empty();
            if (reported.isPresent() && next.stream().map(NodeState::id).noneMatch(reported.get()::equals)) {
                NodeState moved =
                        NodeState.discovered(new Endpoint(node.endpoint().client(), reported.get()), node.slot());
                next = next.stream()
                        .map(each -> each.equals(node) ? moved : each)
                        .toList();
            }
        }
        return next;
    }

    private static boolean isMovable(NodeState node, NodeState told) {
        if (!(node.link() instanceof Link.Lost || node.isRefused())
                || node.lacksHistory()
                || !isListed(node.slot(), told)) {
            return false;
        }
        return node.isDiscovered()
                || (isGuessed(node) && hasClient(told.facts().welcome().getNodes(node.slot()), node));
    }

    private static boolean isListed(int slot, NodeState told) {
        return slot >= 0 && slot < told.facts().welcome().getNodesCount();
    }

    /** Returns whether the node's observer address may be nothing but the default for its client address. */
    private static boolean isGuessed(NodeState node) {
        return node.endpoint().hasDefaultObserverPort() && !node.isOfCluster();
    }

    private static boolean hasClient(NodeAddress address, NodeState node) {
        return address.getListenersList().stream()
                .anyMatch(listener -> node.endpoint().client().isWrittenAs(listener.getAddress()));
    }

    /** The port of a silent node may be out of date, and other nodes may remember another. */
    private static Optional<HostPort> reportedAddress(int slot, NodeState told) {
        NodeFigures figures = told.facts().figures();
        int port = slot < figures.getObserverPortsCount() ? figures.getObserverPorts(slot) : 0;
        boolean isSilent = figures.getSilentPeersList().stream().anyMatch(peer -> peer.getSlot() == slot);
        return read(told.facts().welcome().getNodes(slot).getObserverAddress(), 0)
                .filter(_ -> port > 0 && port <= MAX_PORT && !isSilent)
                .map(listed -> listed.withPort(port));
    }

    static List<NodeState> replaced(List<NodeState> nodes, NodeState next) {
        return nodes.stream()
                .map(node -> node.id().equals(next.id()) ? next : node)
                .toList();
    }

    private static Optional<Problem> membershipProblem(List<NodeState> nodes, NodeState welcomed) {
        Welcome welcome = welcomed.facts().welcome();
        if (welcome.getMode() != Mode.MODE_CLUSTER) {
            return nodes.size() == 1 ? Optional.empty() : Optional.of(AppProblem.of("single", welcomed.id()));
        }
        return members(nodes, welcomed)
                .filter(member -> !isSameCluster(member.facts().welcome(), welcome))
                .findFirst()
                .map(member -> AppProblem.of("other.cluster", welcomed.id(), member.id()))
                .or(() -> sameProcess(nodes, welcomed));
    }

    /** Returns the nodes other than {@code but} that are known to belong to the cluster. */
    private static Stream<NodeState> members(List<NodeState> nodes, NodeState but) {
        return nodes.stream().filter(node -> !node.id().equals(but.id()) && node.isOfCluster() && !node.isRefused());
    }

    /**
     * Returns whether two nodes list mostly the same cluster members. The lists can differ while a node is being
     * replaced by one at another address.
     */
    static boolean isSameCluster(Welcome one, Welcome other) {
        int size = Math.max(one.getNodesCount(), other.getNodesCount());
        long alike = IntStream.range(0, Math.min(one.getNodesCount(), other.getNodesCount()))
                .filter(slot -> isSameNode(one.getNodes(slot), other.getNodes(slot)))
                .count();
        return 2 * alike > size;
    }

    /**
     * Returns whether two entries describe the same node, because their observer addresses or any of their client
     * addresses match. A node may only guess the observer ports of the other nodes, whereas all nodes are configured with
     * the same client addresses.
     */
    private static boolean isSameNode(NodeAddress one, NodeAddress other) {
        return one.getObserverAddress().equals(other.getObserverAddress())
                || one.getListenersList().stream()
                        .anyMatch(listener -> other.getListenersList().stream()
                                .anyMatch(same -> same.getAddress().equals(listener.getAddress())));
    }

    private static Optional<Problem> sameProcess(List<NodeState> nodes, NodeState welcomed) {
        return members(nodes, welcomed)
                .filter(member -> !member.isDiscovered() || welcomed.isDiscovered())
                .filter(member -> !(member.link() instanceof Link.Lost) && isSameProcess(member, welcomed))
                .findFirst()
                .map(member -> AppProblem.of("same.node", welcomed.id(), member.id()));
    }

    private static boolean isSameProcess(NodeState one, NodeState other) {
        return one.facts()
                .welcome()
                .getServerId()
                .equals(other.facts().welcome().getServerId());
    }

    /**
     * Resolves conflicts over a slot in favour of the node that has just reported the slot itself. A node with that
     * slot is removed if it was learned from another node, and loses the slot if the slot was only guessed.
     */
    private static List<NodeState> withoutSlotConflicts(List<NodeState> nodes, NodeState placed) {
        return nodes.stream()
                .filter(node -> !hasSameSlot(node, placed) || !node.isDiscovered())
                .map(node -> hasSameSlot(node, placed) && !node.isOfCluster() ? node.withSlot(NodeState.NO_SLOT) : node)
                .toList();
    }

    private static boolean hasSameSlot(NodeState node, NodeState placed) {
        return !node.id().equals(placed.id()) && node.slot() == placed.slot();
    }

    private static List<NodeState> withOthers(List<NodeState> nodes, NodeState told) {
        List<NodeState> next = new ArrayList<>(nodes);
        List<NodeAddress> addresses = told.facts().welcome().getNodesList();
        int slots = Math.min(addresses.size(), MAX_NODES);
        for (int slot = 0; slot < slots; slot++) {
            assignSlotByAddress(next, slot, addresses.get(slot));
        }
        for (int slot = 0; slot < slots; slot++) {
            fill(next, slot, addresses.get(slot), slots);
        }
        return next;
    }

    private static boolean isTaken(List<NodeState> nodes, int slot) {
        return nodes.stream().anyMatch(node -> node.slot() == slot);
    }

    /** Assigns an unused slot to the known node that has the advertised observer address, or else the client address. */
    private static void assignSlotByAddress(List<NodeState> nodes, int slot, NodeAddress address) {
        Optional<HostPort> observer = read(address.getObserverAddress(), 0);
        if (!isTaken(nodes, slot)) {
            nodes.replaceAll(node -> observer.filter(node.id()::equals).isPresent() ? node.withSlot(slot) : node);
        }
        if (!isTaken(nodes, slot)) {
            nodes.replaceAll(node ->
                    node.slot() == NodeState.NO_SLOT && isGuessed(node) && hasClient(address, node) && !node.isRefused()
                            ? node.withSlot(slot)
                            : node);
        }
    }

    /**
     * Finds a node for a slot that is still unused. If the operator entered as many nodes as there are slots, they are
     * assumed to be in slot order. Otherwise the advertised node is added.
     */
    private static void fill(List<NodeState> nodes, int slot, NodeAddress address, int slots) {
        Optional<HostPort> observer = read(address.getObserverAddress(), 0);
        if (isTaken(nodes, slot)) {
            return;
        }
        if (nodes.stream().filter(node -> !node.isRefused()).count() >= slots) {
            assignSlotInOrder(nodes, slot);
        } else if (observer.isPresent()) {
            nodes.add(NodeState.discovered(new Endpoint(clientOf(address, observer.get()), observer.get()), slot));
        }
    }

    private static void assignSlotInOrder(List<NodeState> nodes, int slot) {
        for (int i = 0; i < nodes.size(); i++) {
            NodeState node = nodes.get(i);
            if (node.slot() == NodeState.NO_SLOT && !node.isRefused()) {
                nodes.set(i, node.withSlot(slot));
                return;
            }
        }
    }

    private static HostPort clientOf(NodeAddress address, HostPort observer) {
        return address.getListenersList().stream()
                .flatMap(listener -> read(listener.getAddress(), 0).stream())
                .findFirst()
                .orElse(observer);
    }

    /** Parses an address that a node advertises, and returns empty if it is blank or invalid. */
    public static Optional<HostPort> read(String address, int defaultPort) {
        try {
            return address.isBlank() ? Optional.empty() : Optional.of(HostPort.parse(address, defaultPort));
        } catch (IllegalArgumentException unreadable) {
            return Optional.empty();
        }
    }

    /**
     * Sorts the nodes by their index in the cluster. Nodes whose index is unknown come last, in their original order.
     */
    private static List<NodeState> inOrder(List<NodeState> nodes) {
        return nodes.stream()
                .sorted((one, other) -> Integer.compareUnsigned(one.slot(), other.slot()))
                .toList();
    }
}
