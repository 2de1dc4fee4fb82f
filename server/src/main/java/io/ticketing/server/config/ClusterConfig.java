package io.ticketing.server.config;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.wire.v04.Handshake;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * This server's place in a cluster. Immutable.
 *
 * @param slot this node's index in {@code nodes}
 * @param nodes 3 or 5, in slot order; one for a {@linkplain #ofSingleServer single server}
 * @param raftListener where this node's raft port listens; behind NAT that is not where the others reach it
 * @param dataDirectory of this node alone
 * @param fingerprint the same on all nodes and their clients
 * @param peerTls of the nodes' logs, or empty for plain text
 * @param logsVia where this node reaches the others' logs if not where they listen, in slot order with one entry for each node, its
 *     own without a meaning; or empty
 * @param joins whether it waits, at its first start, to be taken in by a cluster that is running without it
 * @param consecutiveTokens whether as a new leader it counts on from the last fencing token, instead of from the time of day
 */
public record ClusterConfig(
        int slot,
        List<ClusterNode> nodes,
        HostPort raftListener,
        Path dataDirectory,
        IdentityFingerprint fingerprint,
        ClusterTiming timing,
        Optional<PeerTls> peerTls,
        List<HostPort> logsVia,
        boolean joins,
        boolean consecutiveTokens) {
    /** The name of a single server's data directory, where nobody has named one. */
    public static final String DIRECTORY_OF_SINGLE_SERVER = "single";

    /** Copies the lists. */
    public ClusterConfig {
        nodes = List.copyOf(nodes);
        logsVia = List.copyOf(logsVia);
    }

    /** A single server keeps its locks in a cluster's log that has one member. That log listens nowhere. */
    static ClusterConfig ofSingleServer(Path dataDirectory, boolean consecutiveTokens) {
        HostPort nowhere = HostPort.DEFAULT.withPort(0);
        return new ClusterConfig(
                0,
                List.of(new ClusterNode(Map.of(), nowhere, nowhere)),
                nowhere,
                dataDirectory,
                IdentityFingerprint.parse(HexFormat.of().formatHex(Handshake.singleModeFingerprint())),
                new ClusterTiming(100, 300, 600),
                Optional.empty(),
                List.of(),
                false,
                consecutiveTokens);
    }

    /** Whether this is the log of a single server. A cluster that has only one member for now is not. */
    public boolean isSingleServer() {
        return nodes.size() == 1;
    }

    /** Of a data directory that nobody has named: after the node's address in the first list of peers. */
    public static String directoryNameOf(HostPort self) {
        return self.host().replaceAll("[^A-Za-z0-9._-]", "_") + "-" + self.port();
    }

    /** Where this node reaches the log of the node at this slot. */
    public HostPort logFromHere(int other) {
        return logsVia.isEmpty() || other == slot ? nodes.get(other).raft() : logsVia.get(other);
    }

    /** This node. */
    public ClusterNode self() {
        return nodes.get(slot);
    }
}
