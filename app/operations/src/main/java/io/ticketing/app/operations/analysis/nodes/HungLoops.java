package io.ticketing.app.operations.analysis.nodes;

import io.ticketing.app.operations.state.CommitStall;
import io.ticketing.app.operations.state.Link;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.HostPort;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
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
        List<Hang> hangs = new ArrayList<>();
        for (NodeState node : nodes.all()) {
            Welcome welcome = node.facts().welcome();
            Welcomed last = newest.merge(
                    node.id(),
                    new Welcomed(welcome, nowNanos),
                    (known, next) -> known.welcome().equals(welcome) ? known : next);
            long sinceNanos = last.atNanos() - TimeUnit.MILLISECONDS.toNanos(welcome.getLoopSilenceMillis());
            if (shouldServe(node, nodes)
                    && node.facts().hasHungLoop()
                    && !absences.isStopped(node)
                    && nowNanos - last.atNanos() <= RENEWED_NANOS
                    && nowNanos - sinceNanos >= CommitStall.NOTICED_NANOS) {
                hangs.add(new Hang(node, sinceNanos));
            }
        }
        return hangs.stream().findFirst();
    }

    /** Raft runs on other threads, so the followers go on naming such a leader. */
    private static boolean shouldServe(NodeState node, Nodes nodes) {
        return !nodes.isCluster()
                || (nodes.link() instanceof Link.NoLeader none && none.claimed().equals(node.name()));
    }
}
