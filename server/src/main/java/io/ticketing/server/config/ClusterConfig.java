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
 * The configuration of a cluster and of this node in it. Immutable.
 *
 * @param slot this node's index in {@code nodes}
 * @param nodes the 3 or 5 nodes, in the same order on every node, or one node for a {@linkplain #ofSingleServer single
 *     server}
 * @param raftListener the address that this node's raft port binds to; behind NAT the other nodes use a different one
 * @param dataDirectory a directory that no other node uses
 * @param fingerprint the cluster's identity, which is the same for all nodes and clients
 * @param peerTls the TLS settings of the raft port, or empty for plain text
 * @param raftVia the addresses to dial instead of the nodes' raft addresses, in the order of {@code nodes}, or an empty
 *     list; this node's own entry is ignored
 * @param joins whether the node waits, on its first start, to be added to a running cluster
 * @param consecutiveTokens whether a new leader continues from the last fencing token instead of from the current time
 * @param claim the ports of a single server, or empty for a node
 */
public record ClusterConfig(
        int slot,
        List<ClusterNode> nodes,
        HostPort raftListener,
        Path dataDirectory,
        IdentityFingerprint fingerprint,
        ClusterTiming timing,
        Optional<PeerTls> peerTls,
        List<HostPort> raftVia,
        boolean joins,
        boolean consecutiveTokens,
        Optional<PortClaim> claim) {
    /** The end of an error about a directory that a node cannot use. */
    static final String WAY_OUT_OF_NODE = "specify another directory with --data-dir.";

    /** The same for a single server. */
    static final String WAYS_OUT_OF_SINGLE_SERVER =
            "specify another directory with --data-dir, or use --in-memory, which forgets all locks at a restart.";

    /** The name of a single server's data directory inside a shared one. */
    public static final String DIRECTORY_OF_SINGLE_SERVER = "single";

    public ClusterConfig {
        nodes = List.copyOf(nodes);
        raftVia = List.copyOf(raftVia);
    }

    /**
     * Returns the configuration of a single server that stores its locks in a Raft log with one member. It opens no
     * raft port.
     */
    static ClusterConfig ofSingleServer(Path dataDirectory, PortClaim claim, SettingValues values) {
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
                values.get(ServerSettings.CONSECUTIVE_TOKENS),
                Optional.of(claim));
    }

    /**
     * Returns whether this configures a single server. A cluster that currently has only one member is not a single
     * server.
     */
    public boolean isSingleServer() {
        return nodes.size() == 1;
    }

    /**
     * Returns whether this is a single server that has neither a named data directory nor {@code keep-locks}. It answers
     * short leases before they are on disk.
     */
    public boolean isPlainServer() {
        return claim.filter(PortClaim::isPlain).isPresent();
    }

    /** Returns the end of a sentence that says how a new server can do without this data directory. */
    public String wayOut() {
        return isSingleServer() ? WAYS_OUT_OF_SINGLE_SERVER : WAY_OUT_OF_NODE;
    }

    /**
     * Returns the name of a node's default data directory, which is derived from its address in the first list of
     * peers.
     */
    public static String directoryNameOf(HostPort self) {
        return self.host().replaceAll("[^A-Za-z0-9._-]", "_") + "-" + self.port();
    }

    /** Returns the address that this node dials to reach the raft port of the node with this index in {@code nodes}. */
    public HostPort raftAddressToDial(int other) {
        return raftVia.isEmpty() || other == slot ? nodes.get(other).raft() : raftVia.get(other);
    }

    public ClusterNode self() {
        return nodes.get(slot);
    }
}
