package io.ticketing.server.config;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds cluster configurations for tests that do not read them from settings. */
public final class ClusterConfigs {
    private ClusterConfigs() {}

    /** Returns the configuration of one of a new cluster's initial members, with default timing and no TLS. */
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
                false,
                Optional.empty());
    }

    public static ClusterConfig singleServer(Path data) {
        return ClusterConfig.ofSingleServer(
                data, new PortClaim(List.of(), List.of(), false), SettingValues.of(ServerFlags.NONE, Map.of()));
    }

    /** Returns a copy for a node that waits to be added. */
    public static ClusterConfig joining(ClusterConfig node) {
        return copy(node, node.timing(), node.peerTls(), node.raftVia(), true);
    }

    public static ClusterConfig withPeerTls(ClusterConfig node, Optional<PeerTls> tls) {
        return copy(node, node.timing(), tls, node.raftVia(), node.joins());
    }

    /** Returns a copy that dials the other nodes at these addresses. */
    public static ClusterConfig withRaftVia(ClusterConfig node, List<HostPort> via) {
        return copy(node, node.timing(), node.peerTls(), via, node.joins());
    }

    public static ClusterConfig withTiming(ClusterConfig node, ClusterTiming timing) {
        return copy(node, timing, node.peerTls(), node.raftVia(), node.joins());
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
                node.consecutiveTokens(),
                node.claim());
    }
}
