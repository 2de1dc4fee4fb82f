package io.ticketing.server.config;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Nodes' configurations for tests that do not read them from settings. */
public final class ClusterConfigs {
    private ClusterConfigs() {}

    /** A node that has been there from the beginning, with the usual times, its log in plain text. */
    public static ClusterConfig plain(int slot, List<ClusterNode> nodes, Path data, IdentityFingerprint fingerprint) {
        ClusterTiming timing = TimingReader.read(new ConfigCheck(Optional.empty(), Map.of(), ServerFlags.NONE));
        return new ClusterConfig(
                slot,
                nodes,
                nodes.get(slot).raft(),
                data,
                fingerprint,
                timing,
                Optional.empty(),
                List.of(),
                false,
                false);
    }

    /** The same, waiting to be taken in. */
    public static ClusterConfig joining(ClusterConfig node) {
        return copy(node, node.timing(), node.peerTls(), node.logsVia(), true);
    }

    /** The same with this between the nodes' logs. */
    public static ClusterConfig withPeerTls(ClusterConfig node, Optional<PeerTls> tls) {
        return copy(node, node.timing(), tls, node.logsVia(), node.joins());
    }

    /** The same, reaching the others' logs at these addresses. */
    public static ClusterConfig withLogsVia(ClusterConfig node, List<HostPort> via) {
        return copy(node, node.timing(), node.peerTls(), via, node.joins());
    }

    /** The same with these election time-outs. */
    public static ClusterConfig withTiming(ClusterConfig node, ClusterTiming timing) {
        return copy(node, timing, node.peerTls(), node.logsVia(), node.joins());
    }

    private static ClusterConfig copy(
            ClusterConfig node, ClusterTiming timing, Optional<PeerTls> tls, List<HostPort> via, boolean joins) {
        return new ClusterConfig(
                node.slot(),
                node.nodes(),
                node.raftListener(),
                node.dataDirectory(),
                node.fingerprint(),
                timing,
                tls,
                via,
                joins,
                node.consecutiveTokens());
    }
}
