package io.ticketing.app.localcluster;

import io.ticketing.app.network.LinkDirection;
import io.ticketing.app.network.ProxiedLink;
import io.ticketing.app.network.ProxyNetwork;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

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
    public void cutSending(int slot) {
        cut(slot, ProxiedLink::there, ProxiedLink::back);
    }

    /** What the other nodes send to the node does not arrive; what it sends does. */
    public void cutHearing(int slot) {
        cut(slot, ProxiedLink::back, ProxiedLink::there);
    }

    private void cut(
            int slot, Function<ProxiedLink, LinkDirection> outgoing, Function<ProxiedLink, LinkDirection> incoming) {
        peers.forEach((pair, link) -> {
            if (pair.from() == slot || pair.to() == slot) {
                (pair.from() == slot ? outgoing : incoming).apply(link).cut();
            }
        });
    }

    /** The node and its clients hear nothing of each other any more. */
    public void cutFromClients(int slot) {
        clients.getOrDefault(slot, List.of()).forEach(ProxiedLink::cut);
    }

    /** Everything passes again. */
    public void heal() {
        peers.values().forEach(ProxiedLink::heal);
        clients.values().forEach(links -> links.forEach(ProxiedLink::heal));
    }

    @Override
    public void close() {
        network.close();
    }
}
