package io.ticketing.server.config;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Finds every node's other addresses: said, or by convention above the client port of the first list. */
final class NodesCheck {
    private final NodePlacement membership;
    private final Optional<Stated> raft;
    private final List<ConfigProblem> problems;

    NodesCheck(NodePlacement membership, Optional<Stated> raft, List<ConfigProblem> problems) {
        this.membership = membership;
        this.raft = raft;
        this.problems = problems;
    }

    /** The nodes in slot order; empty after a problem. */
    Optional<List<ClusterNode>> check() {
        int before = problems.size();
        List<HostPort> observers = above(HostPort.OBSERVER_PORT_OFFSET, "observer port", "");
        List<HostPort> rafts = raft.map(this::said)
                .orElseGet(() ->
                        above(ClusterNode.RAFT_PORT_OFFSET, "log's port", ", or name those with " + ClusterFlags.RAFT));
        if (problems.size() > before) {
            return Optional.empty();
        }
        List<ClusterNode> nodes = new ArrayList<>();
        for (int slot = 0; slot < membership.size(); slot++) {
            nodes.add(new ClusterNode(clients(slot), rafts.get(slot), observers.get(slot)));
        }
        checkPorts(nodes);
        return problems.size() > before ? Optional.empty() : Optional.of(List.copyOf(nodes));
    }

    private List<HostPort> above(int offset, String what, String orElse) {
        Optional<HostPort> tooHigh = membership.first().stream()
                .filter(client -> client.port() + offset > 65_535)
                .findFirst();
        if (tooHigh.isPresent()) {
            problems.add(membership
                    .lists()
                    .getFirst()
                    .stated()
                    .problem("The " + what + " of the node " + tooHigh.get() + " is its client port + " + offset
                            + ", which is over 65535; take client ports of at most " + (65_535 - offset) + orElse
                            + "."));
            return List.of();
        }
        UnaryOperator<HostPort> moved = client -> client.withPort(client.port() + offset);
        return membership.first().stream().map(moved).toList();
    }

    /** One address for each node; with a problem where there is not. */
    List<HostPort> said(Stated stated) {
        try {
            return NodeAddresses.logs(stated.value(), membership.first());
        } catch (IllegalArgumentException unreadable) {
            problems.add(stated.problem(String.valueOf(unreadable.getMessage())));
            return List.of();
        }
    }

    private Map<WireVersion, HostPort> clients(int slot) {
        Map<WireVersion, HostPort> clients = new EnumMap<>(WireVersion.class);
        membership
                .lists()
                .forEach(list -> clients.put(list.wire(), list.addresses().get(slot)));
        return clients;
    }

    /** Two nodes of one machine whose ports lie 100 or 200 apart would take each other's. */
    private void checkPorts(List<ClusterNode> nodes) {
        Map<HostPort, String> seen = new HashMap<>();
        for (int slot = 0; slot < nodes.size(); slot++) {
            String node = " of node " + slot;
            ClusterNode addresses = nodes.get(slot);
            addresses.clients().values().forEach(client -> claim(seen, client, "the client port" + node));
            claim(seen, addresses.observer(), "the observer port" + node);
            claim(seen, addresses.raft(), "the log's port" + node);
        }
    }

    private void claim(Map<HostPort, String> seen, HostPort address, String use) {
        String other = seen.putIfAbsent(address, use);
        if (other != null) {
            Stated source = raft.orElse(membership.lists().getFirst().stated());
            problems.add(source.problem("The address " + address + " is " + other + " and " + use
                    + "; the observer port is the client port + " + HostPort.OBSERVER_PORT_OFFSET
                    + " and the log's port the client port + " + ClusterNode.RAFT_PORT_OFFSET + " unless "
                    + ClusterFlags.RAFT + " says otherwise: choose other ports."));
        }
    }
}
