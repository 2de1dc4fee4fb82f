package io.ticketing.app.operations.analysis.nodes;

import io.ticketing.app.operations.state.CommitStall;
import io.ticketing.app.operations.state.Link;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.HostPort;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Finds a single server or a leader whose thread for the locks hangs. Such a server sends no statistics, but the welcome of
 * each new connection tells of the hang. Times are from the local monotonic clock. This class is not thread-safe.
 */
public final class HungLoops {
    /** Such a server closes its connections every 10 s, so a new welcome arrives within this time. */
    private static final long RENEWED_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final Map<HostPort, Welcomed> newest = new HashMap<>();

    private record Welcomed(Welcome welcome, long atNanos) {}

    /** A server whose thread has not answered since an instant. */
    public record Hang(NodeState server, long sinceNanos) {}

    /** Returns the present hang. Call this about once a second. */
    public Optional<Hang> find(Nodes nodes, NodeAbsences absences, long nowNanos) {
        newest.keySet().removeIf(id -> nodes.node(id).isEmpty());
        nodes.all()
                .forEach(node -> newest.merge(
                        node.id(),
                        new Welcomed(node.facts().welcome(), nowNanos),
                        (known, next) -> known.welcome().equals(next.welcome()) ? known : next));
        return nodes.all().stream()
                .filter(node -> shouldServe(node, nodes) && node.facts().hasHungLoop())
                .filter(node -> absences.unseen(node)
                        .filter(NodeAbsences.Unseen::isRefused)
                        .isEmpty())
                .flatMap(node -> Optional.ofNullable(newest.get(node.id()))
                        .filter(last -> nowNanos - last.atNanos() <= RENEWED_NANOS)
                        .map(last -> new Hang(
                                node,
                                last.atNanos()
                                        - TimeUnit.MILLISECONDS.toNanos(
                                                last.welcome().getLoopSilenceMillis())))
                        .stream())
                .filter(hang -> nowNanos - hang.sinceNanos() >= CommitStall.NOTICED_NANOS)
                .findFirst();
    }

    /** Raft runs on other threads, so the followers go on naming such a leader. */
    private static boolean shouldServe(NodeState node, Nodes nodes) {
        return !nodes.isCluster()
                || (nodes.link() instanceof Link.NoLeader none && none.claimed().equals(node.name()));
    }
}
