package io.ticketing.server.config;

import io.ticketing.protocol.AddressText;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds this node among its peers, and collects what is wrong with either. */
final class NodePlacementCheck {
    private final ClusterStatements statements;
    private final List<ConfigProblem> problems;

    NodePlacementCheck(ClusterStatements statements, List<ConfigProblem> problems) {
        this.statements = statements;
        this.problems = problems;
    }

    /** The node's place; empty without a cluster, and after a problem. */
    Optional<NodePlacement> check() {
        if (!statements.nameACluster() || isHalfSaid()) {
            return Optional.empty();
        }
        Stated self = statements.self().orElseThrow();
        return lists().filter(this::canBeACluster).flatMap(lists -> membership(self, lists));
    }

    private boolean isHalfSaid() {
        if (statements.peers().isEmpty()) {
            Stated self = statements.self().orElseThrow();
            problems.add(self.problem("This node's peers are not named; name the addresses of all nodes, this one too,"
                    + " with " + ClusterFlags.PEERS + " or " + EnvironmentSource.CLUSTER_PEERS + "."));
            return true;
        }
        if (statements.self().isEmpty()) {
            problems.add(statements
                    .peers()
                    .getFirst()
                    .problem("Which of the peers this node is, is not named; name its address with " + ClusterFlags.SELF
                            + " or " + EnvironmentSource.CLUSTER_SELF + "."));
            return true;
        }
        return false;
    }

    private Optional<List<PeerList>> lists() {
        List<PeerList> lists = new ArrayList<>();
        statements.peers().forEach(stated -> list(stated).ifPresent(lists::add));
        return lists.size() == statements.peers().size() ? Optional.of(lists) : Optional.empty();
    }

    private Optional<PeerList> list(Stated stated) {
        try {
            return Optional.of(PeerList.parse(stated));
        } catch (IllegalArgumentException unreadable) {
            problems.add(stated.problem(String.valueOf(unreadable.getMessage())));
            return Optional.empty();
        }
    }

    private boolean canBeACluster(List<PeerList> lists) {
        int before = problems.size();
        checkWires(lists);
        lists.forEach(list -> checkLength(list, lists.getFirst()));
        checkRepeats(lists);
        return problems.size() == before;
    }

    private void checkWires(List<PeerList> lists) {
        Set<WireVersion> seen = EnumSet.noneOf(WireVersion.class);
        lists.stream()
                .filter(list -> !seen.add(list.wire()))
                .forEach(list -> problems.add(list.stated()
                        .problem("The peers of wire " + list.wire().label()
                                + " are named twice; keep one of the lists, with all nodes in it.")));
    }

    private void checkLength(PeerList list, PeerList first) {
        int size = list.addresses().size();
        if (list == first && size != 3 && size != 5) {
            problems.add(list.stated()
                    .problem("A cluster has 3 or 5 nodes, not " + size + "; name each one's address once, this node's"
                            + " too, with commas between."));
        } else if (size != first.addresses().size()) {
            problems.add(list.stated()
                    .problem("Here are " + size + " nodes, and "
                            + first.addresses().size() + " on wire "
                            + first.wire().label()
                            + "; name the same nodes on each wire, in the same order."));
        }
    }

    private void checkRepeats(List<PeerList> lists) {
        Set<HostPort> seen = new HashSet<>();
        for (PeerList list : lists) {
            list.addresses().stream()
                    .filter(address -> !seen.add(address))
                    .forEach(address -> problems.add(list.stated()
                            .problem("The address " + address
                                    + " is named twice; give each node and each wire its own.")));
        }
    }

    private Optional<NodePlacement> membership(Stated self, List<PeerList> lists) {
        HostPort own;
        try {
            own = AddressText.read(self.value(), HostPort.DEFAULT);
        } catch (IllegalArgumentException unreadable) {
            problems.add(self.problem(String.valueOf(unreadable.getMessage())));
            return Optional.empty();
        }
        OptionalInt slot = lists.stream()
                .mapToInt(list -> list.slotOf(own))
                .filter(found -> found >= 0)
                .findFirst();
        if (slot.isEmpty()) {
            problems.add(self.problem("The address " + own + " is none of the peers "
                    + lists.stream().map(NodePlacementCheck::names).collect(Collectors.joining(", "))
                    + "; write it as it stands there."));
            return Optional.empty();
        }
        return Optional.of(new NodePlacement(slot.getAsInt(), List.copyOf(lists), self));
    }

    private static String names(PeerList list) {
        return list.addresses().stream().map(HostPort::toString).collect(Collectors.joining(", "));
    }
}
