package io.ticketing.app.drills.cluster;

import io.ticketing.app.drills.cluster.network.Impairment;
import io.ticketing.app.drills.cluster.network.Impairments;
import io.ticketing.app.drills.cluster.network.LinkDirection;
import io.ticketing.app.drills.cluster.network.ProxiedLink;
import io.ticketing.app.drills.cluster.network.ProxyNetwork;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The proxies between the nodes of a local cluster, and between the nodes and their clients, at which traffic can be
 * cut or delayed. Each ordered pair of nodes has its own proxy for Raft, so that both ends of a link are known. Clients connect to
 * a proxy at the node's planned client address. Observer ports are never cut, so that the effect of a cut can be
 * watched. This class is thread-safe.
 */
public final class LocalNetwork implements AutoCloseable {
    private static final HostPort ANY = new HostPort("127.0.0.1", 0);

    private final ProxyNetwork network = new ProxyNetwork();
    /** The Raft links, by the slots of the connecting and the accepting node. */
    private final Map<Pair, ProxiedLink> peers = new HashMap<>();

    private final Map<Integer, List<HostPort>> raftProxiesBySlot = new HashMap<>();
    private final Map<Integer, List<ProxiedLink>> clients = new HashMap<>();

    private final Impairments impairments = new Impairments();

    private record Pair(int from, int to) {}

    private LocalNetwork() {}

    /**
     * Opens all proxies for this cluster configuration, with no traffic cut.
     *
     * @throws IOException with a message for the user, if a port cannot be bound
     */
    static LocalNetwork of(ClusterPlan plan) throws IOException {
        LocalNetwork opened = new LocalNetwork();
        try {
            for (int slot = 0; slot < plan.size(); slot++) {
                opened.openRaftProxies(plan, slot);
                opened.openClientProxies(plan, slot);
            }
            return opened;
        } catch (IOException taken) {
            opened.close();
            throw taken;
        }
    }

    private void openRaftProxies(ClusterPlan plan, int from) throws IOException {
        List<HostPort> detours = new ArrayList<>();
        for (int to = 0; to < plan.size(); to++) {
            ProxiedLink link = new ProxiedLink(plan.raft(to));
            peers.put(new Pair(from, to), link);
            detours.add(to == from ? plan.raft(to) : network.forward(ANY, link));
        }
        raftProxiesBySlot.put(from, detours);
    }

    private void openClientProxies(ClusterPlan plan, int slot) throws IOException {
        List<ProxiedLink> links = new ArrayList<>();
        for (WireVersion wire : plan.wires()) {
            ProxiedLink link = new ProxiedLink(plan.listener(wire, slot));
            links.add(link);
            network.forward(plan.client(wire, slot), link);
        }
        clients.put(slot, links);
    }

    /** Returns the addresses through which this node reaches the Raft ports of all nodes, in slot order. */
    List<HostPort> raftProxyAddresses(int slot) {
        return raftProxiesBySlot.getOrDefault(slot, List.of());
    }

    /** Begins these impairments, in addition to those that last. */
    public synchronized void impair(List<Impairment> added) {
        impairments.add(added);
        apply();
    }

    /** Ends these impairments. The others last. */
    public synchronized void mend(List<Impairment> ended) {
        impairments.remove(ended);
        apply();
    }

    /** Ends all impairments. */
    public synchronized void heal() {
        impairments.clear();
        apply();
    }

    private void apply() {
        peers.forEach((pair, link) -> {
            apply(link.toTarget(), pair.from(), pair.to());
            apply(link.fromTarget(), pair.to(), pair.from());
        });
        clients.forEach(
                (slot, links) -> links.forEach(impairments.cutClients(slot) ? ProxiedLink::cut : ProxiedLink::heal));
    }

    private void apply(LinkDirection direction, int sender, int receiver) {
        direction.setDelay(impairments.delay(sender, receiver));
        if (impairments.cut(sender, receiver)) {
            direction.cut();
        } else if (!direction.isOpen()) {
            direction.heal();
        }
    }

    @Override
    public void close() {
        network.close();
    }
}
