package io.ticketing.app.cli.base.connection;

import io.ticketing.observer.proto.Listener;
import io.ticketing.observer.proto.NodeAddress;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.config.ServerFlags;
import io.ticketing.server.config.ServerSettings;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Turns a node's description of its cluster into the settings that lead to its raft ports. */
public final class ListedPeers {
    private ListedPeers() {}

    /** Returns the flags with the peers of the welcome, and with its raft addresses unless the flags have their own. */
    public static ServerFlags addTo(ServerFlags flags, Welcome welcome) {
        Map<String, List<String>> byWire = welcome.getNodesList().stream()
                .flatMap(node -> node.getListenersList().stream())
                .collect(Collectors.groupingBy(
                        Listener::getWire, Collectors.mapping(Listener::getAddress, Collectors.toList())));
        List<String> peers = byWire.entrySet().stream()
                .sorted(Comparator.comparing(list -> !isFirstList(list.getValue(), welcome)))
                .map(list -> list.getKey() + "=" + String.join(",", list.getValue()))
                .toList();
        return addRaftTo(flags.with(ServerSettings.PEERS, peers), welcome);
    }

    /** Returns the flags with the raft addresses of the welcome, unless the flags have their own. */
    public static ServerFlags addRaftTo(ServerFlags flags, Welcome welcome) {
        List<String> raft =
                welcome.getNodesList().stream().map(NodeAddress::getRaftAddress).toList();
        return raft.contains("") || !flags.of(ServerSettings.RAFT).isEmpty()
                ? flags
                : flags.with(ServerSettings.RAFT, String.join(",", raft));
    }

    /** Nodes of 0.6.0 do not list raft addresses. Their defaults come from the first list, as do the observer ports. */
    private static boolean isFirstList(List<String> clients, Welcome welcome) {
        return clients.stream()
                .map(client -> HostPort.parse(client, 0))
                .anyMatch(client -> welcome.getNodesList().stream()
                        .anyMatch(node -> node.getObserverAddress()
                                .endsWith(":" + (client.port() + HostPort.OBSERVER_PORT_OFFSET))));
    }
}
