package io.ticketing.server;

import io.ticketing.observer.proto.Judge;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.auth.MonitorPass;
import io.ticketing.server.auth.MonitorToken;
import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.config.Listener;
import io.ticketing.server.config.ServerConfig;
import io.ticketing.server.net.ServerTls;
import io.ticketing.server.observer.MonitorSite;
import io.ticketing.server.raft.RaftNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Knows the tokens with which the built-in monitors of a service write, and the certificates that they trust. Thread-safe. */
final class BuiltInMonitors {
    private final ServerConfig config;
    private final Optional<ServerTls> tls;
    private final Supplier<Optional<RaftNode>> log;
    private final MonitorToken madeUp;

    BuiltInMonitors(ServerConfig config, Optional<ServerTls> tls, Supplier<Optional<RaftNode>> log) {
        this.config = config;
        this.tls = tls;
        this.log = log;
        madeUp = config.monitorToken().isNone() ? MonitorToken.madeUp() : MonitorToken.NONE;
    }

    MonitorPass ownPass() {
        return new MonitorPass(madeUp, tls.map(ServerTls::digest).orElse(""));
    }

    private Stream<MonitorPass> passes() {
        return Stream.concat(Stream.of(ownPass()), log.get().map(RaftNode::passesOfOthers).orElse(List.of()).stream());
    }

    List<MonitorToken> tokens() {
        return passes().map(MonitorPass::token).toList();
    }

    MonitorSite site(Listener first, HostPort observer, Optional<Judge> judge) {
        HostPort client = config.cluster()
                .map(cluster -> cluster.self().clients().get(first.wire()))
                .orElse(first.address());
        return new MonitorSite(
                List.of(client),
                List.of(observer),
                config.observerToken(),
                madeUp.isNone() ? config.monitorToken() : madeUp,
                passes().map(MonitorPass::certificate)
                        .filter(_ -> tls.isPresent())
                        .collect(Collectors.toUnmodifiableSet()),
                judge,
                config.cluster().map(this::placeIn).orElse(MonitorSite.Place.ALONE));
    }

    private MonitorSite.Place placeIn(ClusterConfig cluster) {
        Optional<RaftNode> node = log.get();
        Map<Integer, Long> silent = node.map(RaftNode::silenceMillisBySlot).orElse(Map.of());
        return new MonitorSite.Place(
                cluster.slot(),
                node.map(RaftNode::leaderSlot).orElse(-1),
                IntStream.range(0, cluster.nodes().size())
                        .filter(slot -> !silent.containsKey(slot))
                        .boxed()
                        .toList());
    }
}
