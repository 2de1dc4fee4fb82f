package io.ticketing.app.localcluster;

import io.ticketing.app.network.LinkDirection;
import io.ticketing.app.network.ProxiedLink;
import io.ticketing.app.network.ProxyNetwork;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What lies between the nodes of a local cluster, and between them and their clients, where it can be cut. Each node reaches
 * each other one's log by a detour of its own, so that a link knows both its ends; clients find a stand-in where the plan has the node.
 * Observer ports are never cut: that is how one sees what a cut does. Thread-safe.
 */
public final class LocalNetwork implements AutoCloseable {
    private static final HostPort ANY = new HostPort("127.0.0.1", 0);

    private final ProxyNetwork network = new ProxyNetwork();
    /** By the slot that connects and the one that it connects to. */
    private final Map<Pair, ProxiedLink> peers = new HashMap<>();

    private final Map<Integer, List<HostPort>> detoursOf = new HashMap<>();
    private final Map<Integer, List<ProxiedLink>> clients = new HashMap<>();

    private final BitSet unheard = new BitSet();
    private final BitSet deaf = new BitSet();

    private record Pair(int from, int to) {}

    private LocalNetwork() {}

    /**
     * Between these nodes; nothing is cut.
     *
     * @throws IOException with a sentence for people, if a port cannot be had
     */
    static LocalNetwork of(ClusterPlan plan) throws IOException {
        LocalNetwork opened = new LocalNetwork();
        try {
            for (int slot = 0; slot < plan.size(); slot++) {
                opened.detour(plan, slot);
                opened.standIn(plan, slot);
            }
            return opened;
        } catch (IOException taken) {
            opened.close();
            throw taken;
        }
    }

    private void detour(ClusterPlan plan, int from) throws IOException {
        List<HostPort> detours = new ArrayList<>();
        for (int to = 0; to < plan.size(); to++) {
            ProxiedLink link = new ProxiedLink(plan.raft(to));
            peers.put(new Pair(from, to), link);
            detours.add(to == from ? plan.raft(to) : network.forward(ANY, link));
        }
        detoursOf.put(from, detours);
    }

    private void standIn(ClusterPlan plan, int slot) throws IOException {
        List<ProxiedLink> links = new ArrayList<>();
        for (WireVersion wire : plan.wires()) {
            ProxiedLink link = new ProxiedLink(plan.listener(wire, slot));
            links.add(link);
            network.forward(plan.client(wire, slot), link);
        }
        clients.put(slot, links);
    }

    /** Where the node reaches the others' logs, in slot order. */
    List<HostPort> detours(int slot) {
        return detoursOf.getOrDefault(slot, List.of());
    }

    /** The node and the other nodes hear nothing of each other any more. */
    public void cutFromPeers(int slot) {
        cutSending(slot);
        cutHearing(slot);
    }

    /** What the node sends to the other nodes does not arrive; what they send does. */
    public synchronized void cutSending(int slot) {
        unheard.set(slot);
        applyCuts();
    }

    /** What the other nodes send to the node does not arrive; what it sends does. */
    public synchronized void cutHearing(int slot) {
        deaf.set(slot);
        applyCuts();
    }

    /** The node reaches the other nodes again, except those that are cut off themselves. */
    public synchronized void healPeers(int slot) {
        unheard.clear(slot);
        deaf.clear(slot);
        applyCuts();
    }

    private void applyCuts() {
        peers.forEach((pair, link) -> {
            applyCut(link.there(), pair.from(), pair.to());
            applyCut(link.back(), pair.to(), pair.from());
        });
    }

    private void applyCut(LinkDirection direction, int sender, int receiver) {
        if (unheard.get(sender) || deaf.get(receiver)) {
            direction.cut();
        } else if (!direction.isOpen()) {
            direction.heal();
        }
    }

    /** The node and its clients hear nothing of each other any more. */
    public void cutFromClients(int slot) {
        clients.getOrDefault(slot, List.of()).forEach(ProxiedLink::cut);
    }

    /** Its clients reach the node again. */
    public void healClients(int slot) {
        clients.getOrDefault(slot, List.of()).forEach(ProxiedLink::heal);
    }

    /** Everything passes again. */
    public void heal() {
        for (int slot : clients.keySet()) {
            healPeers(slot);
            healClients(slot);
        }
    }

    @Override
    public void close() {
        network.close();
    }
}
