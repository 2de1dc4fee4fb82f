package io.ticketing.server.config;

import static io.ticketing.server.config.ServerSettings.BIND;
import static io.ticketing.server.config.ServerSettings.RAFT_LISTEN;

import io.ticketing.protocol.HostPort;
import java.util.Optional;

/** Reads where a node's raft port listens. Source: {@code docs/clusters.md}, behind NAT. */
final class RaftListenerReader {
    private RaftListenerReader() {}

    /**
     * The raft port follows {@code socket_bind} where the client port does, with two exceptions. A raft address on another host than the client address is a
     * network of its own, to which the port stays confined. And a client port that was moved to loopback has a proxy before it, which
     * the other nodes do not go through.
     *
     * @param client where clients reach this node
     * @param raft where the other nodes reach it
     */
    static HostPort read(ConfigCheck check, HostPort client, HostPort raft) {
        return check.find(RAFT_LISTEN, text -> BindAddress.read(text, raft))
                .or(() -> check.find(BIND, host -> BindAddress.read(host, raft).withPort(raft.port()))
                        .filter(_ -> check.values().origin(ServerSettings.LISTEN) != SourcedValue.Origin.FLAG)
                        .filter(_ -> raft.host().equals(client.host()))
                        .filter(bound -> !BindAddress.isLoopback(bound) || BindAddress.isLoopback(raft)))
                .orElse(raft);
    }

    /** The raft port asks for no token, and whoever sets {@code socket_bind} thinks of the client port, which does. */
    static Optional<ConfigProblem> warning(ConfigCheck check, ClusterConfig node) {
        return !check.isNamed(RAFT_LISTEN) && node.peerTls().isEmpty() && BindAddress.isWildcard(node.raftListener())
                ? Optional.of(new ConfigProblem(
                        BIND.variable(),
                        "The raft port listens on all addresses of this machine (" + node.raftListener()
                                + ") and asks for no token. Let only the other nodes reach it, and name its address with "
                                + RAFT_LISTEN.variable() + "; or use TLS between the nodes."))
                : Optional.empty();
    }
}
