package io.ticketing.app.operations.analysis.nodes;

import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.app.operations.state.ServerFacts;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.RefusedConnections;
import io.ticketing.protocol.HostPort;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Turns the nodes' counters of refused connections into increments. Each instance returns every refusal once. It misses
 * hosts and reasons unless it reads at least every 15 s. This class is not thread-safe.
 */
public final class ConnectionRefusals {
    private final Map<HostPort, NodeFigures> lastRead = new HashMap<>();

    /** Why a connection was refused. */
    public enum Reason {
        TOKEN,
        LIMIT,
        TLS,
        /** The peer speaks another protocol. */
        MALFORMED,
        /** The peer stayed connected without finishing its handshake, as some monitors do. */
        TIMEOUT,
        /** Only the count is known, because the series ended while no statistics were read. */
        UNKNOWN
    }

    /**
     * Refusals between two instants of the local monotonic clock. A node's first increments may reach far back.
     *
     * @param host the host as in the addresses of events, but without a token's name; empty if it is unknown
     */
    public record Increment(String host, Reason reason, long count, long fromNanos, long toNanos) {}

    /** Returns the refusals that the nodes have reported since the last call. */
    public List<Increment> read(Nodes nodes) {
        lastRead.keySet().removeIf(id -> nodes.node(id).isEmpty());
        List<Increment> increments = new ArrayList<>();
        nodes.all().stream().filter(NodeState::hasStatistics).forEach(node -> readNode(node, increments));
        return increments;
    }

    private void readNode(NodeState node, List<Increment> increments) {
        ServerFacts facts = node.facts();
        NodeFigures now = facts.figures();
        Optional<NodeFigures> last =
                Optional.ofNullable(lastRead.get(node.id())).filter(known -> isSameProcess(known, now));
        NodeFigures before = last.orElse(NodeFigures.getDefaultInstance());
        if (last.isPresent() && now.getConnectionsRefused() <= before.getConnectionsRefused()) {
            // The first live report can be older than the last one of the history.
            return;
        }
        lastRead.put(node.id(), now);
        long unlisted = now.getConnectionsRefused() - before.getConnectionsRefused();
        for (RefusedConnections series : now.getRecentRefusalsList()) {
            long count = series.getCount() - countIn(before, series);
            if (count > 0) {
                unlisted -= count;
                increments.add(new Increment(
                        series.getHost().contains(":") ? "[" + series.getHost() + "]" : series.getHost(),
                        reasonOf(series),
                        count,
                        instant(facts, Math.max(series.getFirstUptimeMillis(), before.getUptimeMillis())),
                        instant(facts, series.getLastUptimeMillis())));
            }
        }
        if (unlisted > 0 && last.isPresent()) {
            increments.add(
                    new Increment("", Reason.UNKNOWN, unlisted, facts.statisticsNanos(), facts.statisticsNanos()));
        }
    }

    /** The server's id cannot decide this, because a new process sends it before its first statistics. */
    private static boolean isSameProcess(NodeFigures one, NodeFigures other) {
        return Math.abs(startWallMillis(one) - startWallMillis(other)) < 1_000
                || (other.getUptimeMillis() >= one.getUptimeMillis()
                        && other.getConnectionsRefused() >= one.getConnectionsRefused());
    }

    private static long startWallMillis(NodeFigures figures) {
        return figures.getClock().getWallMillis() - figures.getUptimeMillis();
    }

    private static long instant(ServerFacts facts, long uptimeMillis) {
        return facts.startNanos() + TimeUnit.MILLISECONDS.toNanos(uptimeMillis);
    }

    private static long countIn(NodeFigures figures, RefusedConnections series) {
        return figures.getRecentRefusalsList().stream()
                .filter(known -> known.getFirstUptimeMillis() == series.getFirstUptimeMillis()
                        && known.getReasonValue() == series.getReasonValue()
                        && known.getHost().equals(series.getHost()))
                .mapToLong(RefusedConnections::getCount)
                .sum();
    }

    private static Reason reasonOf(RefusedConnections series) {
        return switch (series.getReason()) {
            case CONNECTION_REFUSAL_TOKEN -> Reason.TOKEN;
            case CONNECTION_REFUSAL_LIMIT -> Reason.LIMIT;
            case CONNECTION_REFUSAL_TLS -> Reason.TLS;
            case CONNECTION_REFUSAL_MALFORMED -> Reason.MALFORMED;
            case CONNECTION_REFUSAL_TIMEOUT -> Reason.TIMEOUT;
            case CONNECTION_REFUSAL_UNSPECIFIED, UNRECOGNIZED -> Reason.UNKNOWN;
        };
    }
}
