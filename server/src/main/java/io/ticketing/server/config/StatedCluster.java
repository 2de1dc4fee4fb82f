package io.ticketing.server.config;

import io.ticketing.protocol.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A node's place in its cluster, and where the parts of it were written. */
record StatedCluster(NodePlacement membership, ClusterConfig config) {
    /** The client port of this node that its other ports follow from. */
    HostPort ownFirst() {
        return membership.first().get(membership.slot());
    }

    /** Everything of this node that its peers and clients reach. */
    Stream<HostPort> ownAddresses() {
        return Stream.concat(
                config.self().clients().values().stream(),
                Stream.of(config.self().raft()));
    }

    /** The same with this node's observer port where it really is. */
    ClusterConfig observedAt(Optional<HostPort> observer) {
        return observer.filter(address -> address.port() != 0)
                .map(address -> withOwn(config.self().observer().withPort(address.port())))
                .orElse(config);
    }

    private ClusterConfig withOwn(HostPort observer) {
        ClusterNode self = config.self();
        List<ClusterNode> nodes = new ArrayList<>(config.nodes());
        nodes.set(config.slot(), new ClusterNode(self.clients(), self.raft(), observer));
        return new ClusterConfig(
                config.slot(),
                nodes,
                config.dataDirectory(),
                config.fingerprint(),
                config.timing(),
                config.peerTls(),
                config.logsVia(),
                config.joins(),
                config.consecutiveTokens());
    }
}
