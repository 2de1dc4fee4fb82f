package io.ticketing.app.operations.settings.discovery;

import io.ticketing.app.operations.connection.Endpoint;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.tunnel.Tunnel;
import io.ticketing.app.operations.connection.tunnel.TunnelIdentity;
import io.ticketing.app.operations.state.ClientAddresses;
import io.ticketing.app.operations.state.FoundCluster;
import io.ticketing.app.operations.state.NodeDiscovery;
import io.ticketing.observer.proto.Mode;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.HostPort;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a node belongs to a saved server's cluster. Only the node's present list of members counts, because
 * a remembered address may have passed to another cluster, and so may a saved host name.
 */
final class Membership {
    private Membership() {}

    /** Returns the cluster if the node at this observer address lists every saved address. It may wait for DNS. */
    static Optional<FoundCluster> confirm(Target saved, HostPort observer, Welcome welcome) {
        int slot = welcome.getSlot();
        int size = welcome.getNodesCount();
        if (welcome.getMode() != Mode.MODE_CLUSTER || slot < 0 || slot >= size || size > NodeDiscovery.MAX_NODES) {
            return Optional.empty();
        }
        return ClientAddresses.ofEachWire(welcome).stream()
                .flatMap(listed -> withSavedSpelling(listed, saved).stream())
                .findFirst()
                .map(clients -> new FoundCluster(new Endpoint(clients.get(slot), observer), clients));
    }

    private static Optional<List<HostPort>> withSavedSpelling(List<HostPort> listed, Target saved) {
        if (listed.containsAll(saved.clients())) {
            return Optional.of(listed);
        }
        List<HostPort> clients = new ArrayList<>(listed);
        for (HostPort own : saved.clients()) {
            listed.stream()
                    .filter(member -> own.port() == member.port() && isSameHost(own, member.host(), saved.tunnel()))
                    .findFirst()
                    .ifPresent(member -> clients.set(listed.indexOf(member), own));
        }
        return clients.containsAll(saved.clients()) ? Optional.of(List.copyOf(clients)) : Optional.empty();
    }

    /** Names behind a tunnel cannot be resolved here, so they are compared as text. */
    private static boolean isSameHost(HostPort saved, String listed, Tunnel tunnel) {
        if (tunnel.equals(Tunnel.NONE)) {
            return saved.host().equalsIgnoreCase(listed) || resolveAlike(saved.host(), listed);
        }
        return isSameOrShortFor(saved.host(), listed)
                || (tunnel instanceof Tunnel.Ssh ssh
                        && TunnelIdentity.isLoopback(saved)
                        && isSameOrShortFor(ssh.destination().host(), listed));
    }

    private static boolean isSameOrShortFor(String name, String listed) {
        return (listed + ".").regionMatches(true, 0, name + ".", 0, name.length() + 1);
    }

    private static boolean resolveAlike(String one, String other) {
        try {
            return !Collections.disjoint(
                    List.of(InetAddress.getAllByName(one)), List.of(InetAddress.getAllByName(other)));
        } catch (UnknownHostException _) {
            return false;
        }
    }
}
