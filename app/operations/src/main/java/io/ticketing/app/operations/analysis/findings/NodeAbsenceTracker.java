package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.series.Series;
import io.ticketing.app.operations.analysis.series.SlidingWindow;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.state.Link;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Tracks since when and why each node has not responded to this program. Times are from the local monotonic clock. */
final class NodeAbsenceTracker {
    private static final int SLOTS = 60;
    private static final TimeWindow WINDOW = TimeWindow.FIVE_MINUTES;

    private final Map<HostPort, Absence> absences = new HashMap<>();
    private final SlidingWindow<double[]> answering =
            new SlidingWindow<>(WINDOW.nanos(), SLOTS, () -> new double[] {Double.NaN});
    private long withoutLeaderNanos = Long.MAX_VALUE;

    /**
     * A period in which a node does not respond.
     *
     * @param reason the connection error; empty if the node is merely silent or the first connection attempt is still
     *     running
     */
    record Absence(long sinceNanos, Optional<Problem> reason) {
        /**
         * Returns whether the node's machine refused the connection. That is stronger evidence of a stopped node than
         * silence is.
         */
        boolean isRefused() {
            return reason.filter(problem -> problem.code().startsWith("nobody.listens"))
                    .isPresent();
        }
    }

    void update(Nodes nodes, long nowNanos) {
        int count = 0;
        for (NodeState node : nodes.all()) {
            if (node.isLive() || node.link().isReading() || node.lacksHistory() || nodes.awaitsLogin(node)) {
                absences.remove(node.id());
            } else {
                absences.compute(node.id(), (_, before) -> absence(node.link(), before, nowNanos));
            }
            count += node.isLive() ? 1 : 0;
        }
        boolean isKnown = nodes.all().stream().noneMatch(NodeState::lacksHistory);
        if (isKnown) {
            answering.at(nowNanos)[0] = count;
        }
        withoutLeaderNanos = isKnown && !nodes.awaitsLogin() && nodes.link() instanceof Link.NoLeader
                ? Math.min(withoutLeaderNanos, nowNanos)
                : Long.MAX_VALUE;
    }

    private static Absence absence(Link link, @Nullable Absence before, long nowNanos) {
        long sinceNanos = before == null ? nowNanos : before.sinceNanos();
        return switch (link) {
            case Link.Lost lost -> new Absence(sinceNanos, Optional.of(lost.reason()));
            case Link.Refused refused -> new Absence(sinceNanos, Optional.of(refused.problem()));
            case Link.Silent silent -> new Absence(Math.min(sinceNanos, silent.lastFrameNanos()), Optional.empty());
            case Link.None _, Link.Connecting _, Link.Live _, Link.Reading _, Link.NoLeader _ ->
                before == null ? new Absence(sinceNanos, Optional.empty()) : before;
        };
    }

    Optional<Absence> absence(NodeState node) {
        return Optional.ofNullable(absences.get(node.id()));
    }

    /**
     * Returns since when nodes have been responding without a leader, or empty if that has not lasted longer than an
     * election.
     */
    OptionalLong withoutLeaderSince(long nowNanos) {
        return withoutLeaderNanos <= nowNanos - NoLeaderCheck.ELECTION_NANOS
                ? OptionalLong.of(withoutLeaderNanos)
                : OptionalLong.empty();
    }

    /**
     * Returns when the leader last heard from this node, or empty if there is no leader or the leader does not report
     * it.
     */
    static OptionalLong lastContactNanos(Nodes nodes, NodeState node) {
        return nodes.leader().stream()
                .map(NodeState::facts)
                .flatMapToLong(leader -> leader.figures().getFollowersList().stream()
                        .filter(follower -> follower.getSlot() == node.slot())
                        .mapToLong(follower -> leader.statisticsNanos()
                                - TimeUnit.MILLISECONDS.toNanos(follower.getSinceContactMillis())))
                .findFirst();
    }

    static int majority(Nodes nodes) {
        return nodes.all().size() / 2 + 1;
    }

    EvidenceChart chart(Nodes nodes, long nowNanos) {
        return new EvidenceChart(
                EvidenceChart.Metric.NODES,
                new Series(
                        answering.beginNanos(nowNanos),
                        WINDOW.nanos() / SLOTS,
                        answering.upTo(nowNanos).stream().map(slot -> slot[0]).toList()),
                nodes.isCluster() ? OptionalDouble.of(majority(nodes)) : OptionalDouble.empty());
    }
}
