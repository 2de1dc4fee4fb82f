package io.ticketing.app.operations.settings.discovery;

import io.ticketing.app.operations.connection.Endpoint;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.tunnel.TunnelIdentity;
import io.ticketing.app.operations.state.ClientAddresses;
import io.ticketing.app.operations.state.FoundCluster;
import io.ticketing.app.operations.state.NodeDiscovery;
import io.ticketing.observer.proto.Mode;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Completes the addresses that the user gave to those of all nodes of their cluster. */
public final class NodeList {
    private NodeList() {}

    /**
     * Returns all nodes in the order of their slots. The given addresses keep their spelling. The result is empty unless
     * a welcome shows that they belong to its cluster, and are not forwarded to it. It may wait for DNS.
     *
     * @param byObserver the welcomes that the target's observer ports have sent
     */
    public static Optional<List<Endpoint>> of(Target target, Map<HostPort, Welcome> byObserver) {
        return target.endpoints().stream()
                .flatMap(
                        asked -> Optional.ofNullable(byObserver.get(asked.observer()))
                                .flatMap(welcome -> of(target, asked, welcome))
                                .stream())
                .findFirst();
    }

    private static Optional<List<Endpoint>> of(Target target, Endpoint asked, Welcome welcome) {
        return Membership.confirm(target, asked.observer(), welcome)
                .map(FoundCluster::clients)
                .or(() -> onOwnMachine(target, asked, welcome))
                .map(clients -> IntStream.range(0, clients.size())
                        .mapToObj(slot -> new Endpoint(
                                clients.get(slot),
                                slot == welcome.getSlot()
                                        ? asked.observer()
                                        : observerOf(target, asked, clients.get(slot), welcome, slot)))
                        .toList());
    }

    /** A node is often reached at a loopback address, which its cluster does not list. Both its ports must match then. */
    private static Optional<List<HostPort>> onOwnMachine(Target target, Endpoint asked, Welcome welcome) {
        int slot = welcome.getSlot();
        boolean isDirect = welcome.getMode() == Mode.MODE_CLUSTER
                && slot >= 0
                && slot < welcome.getNodesCount()
                && welcome.getNodesCount() <= NodeDiscovery.MAX_NODES
                && target.endpoints().size() == 1
                && asked.isOnOneHost()
                && TunnelIdentity.isLoopback(asked.client())
                && welcome.getNodes(slot)
                        .getObserverAddress()
                        .endsWith(":" + asked.observer().port());
        return ClientAddresses.ofEachWire(welcome).stream()
                .filter(listed ->
                        isDirect && listed.get(slot).port() == asked.client().port())
                .findFirst()
                .map(listed -> {
                    List<HostPort> clients = new ArrayList<>(listed);
                    clients.set(slot, asked.client());
                    return clients;
                });
    }

    /** Prefers an address that the user has chosen. That of the asked node may belong to any slot, so it is not used twice. */
    private static HostPort observerOf(Target target, Endpoint asked, HostPort client, Welcome welcome, int slot) {
        return target.endpoints().stream()
                .filter(given ->
                        given.client().equals(client) && !given.hasDefaultObserverPort() && !given.equals(asked))
                .map(Endpoint::observer)
                .findFirst()
                .or(() -> NodeDiscovery.read(welcome.getNodes(slot).getObserverAddress(), 0))
                .orElse(client);
    }
}
