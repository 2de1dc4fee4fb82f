package io.ticketing.server.config;

import static io.ticketing.server.config.ServerSettings.PEERS;
import static io.ticketing.server.config.ServerSettings.RAFT;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Reads the nodes of a cluster: their client addresses, and the others as named, or by convention above those of the first wire. */
final class NodesReader {
    private final ConfigCheck check;
    private final List<Stated<PeerList>> lists;

    private NodesReader(ConfigCheck check) {
        this.check = check;
        this.lists = check.all(PEERS);
    }

    /** In slot order; none after a problem. The peers must be named. */
    static List<ClusterNode> read(ConfigCheck check) {
        int before = check.reports();
        NodesReader reader = new NodesReader(check);
        if (check.reports() == before) {
            reader.checkLists();
        }
        List<ClusterNode> nodes = check.reports() == before ? reader.nodes() : List.of();
        reader.checkPorts(nodes);
        return check.reports() == before ? nodes : List.of();
    }

    private PeerList first() {
        return lists.getFirst().value();
    }

    private void checkLists() {
        int size = first().addresses().size();
        if (size != 3 && size != 5) {
            check.report(
                    PEERS,
                    "A cluster has 3 or 5 nodes, not " + size
                            + "; name each one's address once, this node's too, with commas between.");
        }
        Set<WireVersion> wires = EnumSet.noneOf(WireVersion.class);
        Set<HostPort> seen = new HashSet<>();
        for (Stated<PeerList> stated : lists) {
            PeerList list = stated.value();
            if (!wires.add(list.wire())) {
                check.report(
                        stated,
                        "The peers of wire " + list.wire().label()
                                + " are named twice; keep one of the lists, with all nodes in it.");
            }
            if (list.addresses().size() != size) {
                check.report(
                        stated,
                        "Here are " + list.addresses().size() + " nodes, and " + size + " on wire "
                                + first().wire().label() + "; name the same nodes on each wire, in the same order.");
            }
            for (HostPort address : list.addresses()) {
                if (!seen.add(address)) {
                    check.report(
                            stated,
                            "The address " + address + " is named twice; give each node and each wire its own.");
                }
            }
        }
    }

    private List<ClusterNode> nodes() {
        List<HostPort> observers = above(HostPort.OBSERVER_PORT_OFFSET, "observer port", "");
        List<HostPort> logs = check.isNamed(RAFT)
                ? logs(check, RAFT, first())
                : above(ClusterNode.RAFT_PORT_OFFSET, "log's port", ", or name those with " + RAFT.flag());
        return IntStream.range(0, Math.min(observers.size(), logs.size()))
                .mapToObj(slot -> new ClusterNode(clients(slot), logs.get(slot), observers.get(slot)))
                .toList();
    }

    /** One address for each of these peers; none if the setting is not named, and after a problem. */
    static List<HostPort> logs(ConfigCheck check, Setting<String> setting, PeerList peers) {
        return check.one(setting)
                .flatMap(stated -> check.convert(stated, peers::logs))
                .map(Stated::value)
                .orElse(List.of());
    }

    private List<HostPort> above(int offset, String what, String orElse) {
        List<HostPort> moved = new ArrayList<>();
        for (HostPort client : first().addresses()) {
            if (client.port() + offset > 65_535) {
                check.report(
                        PEERS,
                        "The " + what + " of the node " + client + " is its client port + " + offset
                                + ", which is over 65535; take client ports of at most " + (65_535 - offset) + orElse
                                + ".");
                return List.of();
            }
            moved.add(client.withPort(client.port() + offset));
        }
        return moved;
    }

    private Map<WireVersion, HostPort> clients(int slot) {
        return lists.stream().map(Stated::value).collect(Collectors.toMap(PeerList::wire, list -> list.addresses()
                .get(slot)));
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
            check.report(
                    check.isNamed(RAFT) ? RAFT : PEERS,
                    "The address " + address + " is " + other + " and " + use
                            + "; the observer port is the client port + " + HostPort.OBSERVER_PORT_OFFSET
                            + " and the log's port the client port + " + ClusterNode.RAFT_PORT_OFFSET + " unless "
                            + RAFT.flag() + " says otherwise: choose other ports.");
        }
    }
}
