package io.ticketing.server.config;

import static io.ticketing.server.config.ServerSettings.BIND;
import static io.ticketing.server.config.ServerSettings.RAFT_LISTEN;

import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Determines the address that a node's raft port binds to. See "behind NAT" in {@code docs/clusters.md}. */
final class RaftListenerReader {
    private RaftListenerReader() {}

    /**
     * Returns the bind address. If {@code socket_bind} applies to the client port, it also applies to the raft port,
     * with three exceptions. First, a raft address on a different host than the client address means a separate network,
     * and the port stays confined to that network. Second, a client port that was moved to loopback is behind a proxy,
     * which the other nodes do not use. Third, nodes that all reach each other on loopback need no other address.
     *
     * @param client the address that clients use for this node
     * @param raft the address that the other nodes use for this node
     * @param nodes all nodes of the cluster
     * @param tunnels the addresses through which this node reaches the others, if it uses tunnels
     */
    static HostPort read(
            ConfigCheck check, HostPort client, HostPort raft, List<ClusterNode> nodes, List<HostPort> tunnels) {
        boolean areAllOnLoopback = Stream.concat(nodes.stream().map(ClusterNode::raft), tunnels.stream())
                .allMatch(BindAddress::isLoopback);
        return check.find(RAFT_LISTEN, text -> BindAddress.read(text, raft))
                .or(() -> check.find(BIND, host -> BindAddress.read(host, raft).withPort(raft.port()))
                        .filter(_ -> check.values().origin(ServerSettings.LISTEN) != SourcedValue.Origin.FLAG)
                        .filter(_ -> raft.host().equals(client.host()))
                        .filter(bound ->
                                BindAddress.isLoopback(bound) ? BindAddress.isLoopback(raft) : !areAllOnLoopback))
                .orElse(raft);
    }

    /**
     * Returns a warning if {@code socket_bind} has exposed the raft port on all interfaces without TLS. Users who set
     * that variable think of the client port, which requires a secret token. The raft port requires none.
     */
    static Optional<ConfigProblem> warning(ConfigCheck check, ClusterConfig node) {
        return !check.isSet(RAFT_LISTEN) && node.peerTls().isEmpty() && BindAddress.isWildcard(node.raftListener())
                ? Optional.of(new ConfigProblem(
                        BIND.variable(),
                        "The raft port listens on all addresses of this machine (" + node.raftListener()
                                + ") and requires no token. Make sure that only the other nodes can reach it, and set"
                                + " its address with "
                                + RAFT_LISTEN.variable() + ". Alternatively, use TLS between the nodes."))
                : Optional.empty();
    }
}
