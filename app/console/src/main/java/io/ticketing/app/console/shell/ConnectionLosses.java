package io.ticketing.app.console.shell;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.Link;
import io.ticketing.app.operations.state.MissingLeader;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides which connection losses deserve a notice. A loss is reported once it has lasted for a second, and only
 * once, however often reconnecting fails. Losing all nodes counts as one loss, so a machine that slept or changed its
 * network causes few notices or none.
 */
final class ConnectionLosses {
    static final long LASTING_NANOS = 1_000_000_000L;

    private final Map<Object, Open> open = new LinkedHashMap<>();
    private final Set<HostPort> seen = new HashSet<>();
    private Optional<Target> target = Optional.empty();
    private boolean isMajorityLost;

    /** A problem with the connection that may be reported. */
    sealed interface Loss {
        /** No data arrives from the server, or from any node of the cluster. */
        record LinkLost(Problem reason) implements Loss {}

        /** The connection is open, but nothing arrives. */
        record Silence() implements Loss {}

        /** Some nodes are observed, but none of them is the leader. */
        record NoLeader(MissingLeader why) implements Loss {}

        /** One node is no longer observed, while others are. */
        record NodeLost(HostPort id, String name, Problem reason) implements Loss {}
    }

    private record Open(Loss loss, long sinceNanos, boolean isReported) {}

    /** Updates the ongoing connection losses from the console's current state. */
    void update(ConsoleState state, long nowNanos) {
        if (!state.target().equals(target)) {
            target = state.target();
            open.clear();
            seen.clear();
            isMajorityLost = false;
        }
        updateLink(state, nowNanos);
        updateNodes(state.nodes(), nowNanos);
    }

    /**
     * Records whether the connection to the server, or to the cluster's leader, is lost. A connection attempt in
     * progress neither starts nor ends a loss.
     */
    private void updateLink(ConsoleState state, long nowNanos) {
        switch (state.link()) {
            case Link.Live _ -> {
                isMajorityLost = false;
                open.remove(Loss.LinkLost.class);
                open.remove(Loss.NoLeader.class);
            }
            case Link.Silent _ -> note(Loss.LinkLost.class, new Loss.Silence(), nowNanos);
            case Link.Lost lost -> {
                open.remove(Loss.NoLeader.class);
                note(Loss.LinkLost.class, new Loss.LinkLost(lost.reason()), nowNanos);
            }
            // Report nothing while the console is still looking for the first leader.
            case Link.NoLeader _
            when state.nodes().leadership().slot() != NodeState.NO_SLOT -> {
                open.remove(Loss.LinkLost.class);
                noteNoLeader(new Loss.NoLeader(state.nodes().missingLeader().orElseThrow()), nowNanos);
            }
            case Link.None _, Link.Connecting _, Link.Refused _, Link.Reading _, Link.NoLeader _ -> {}
        }
    }

    /**
     * Records that there is no leader. A lost majority is reported once, even if a milder reason was already reported.
     */
    private void noteNoLeader(Loss.NoLeader loss, long nowNanos) {
        if (loss.why() instanceof MissingLeader.NoMajority && !isMajorityLost) {
            isMajorityLost = true;
            open.computeIfPresent(Loss.NoLeader.class, (_, known) -> new Open(loss, known.sinceNanos(), false));
        }
        note(Loss.NoLeader.class, loss, nowNanos);
    }

    private void updateNodes(Nodes nodes, long nowNanos) {
        boolean anyLive = nodes.all().stream().anyMatch(NodeState::isLive);
        for (NodeState node : nodes.all()) {
            if (node.isLive()) {
                seen.add(node.id());
            }
            if (node.isLive() || !anyLive) {
                open.remove(node.id());
            } else if (node.isOfCluster() && seen.contains(node.id()) && node.link() instanceof Link.Lost lost) {
                note(node.id(), new Loss.NodeLost(node.id(), node.name(), lost.reason()), nowNanos);
            }
        }
    }

    private void note(Object what, Loss loss, long nowNanos) {
        open.merge(
                what,
                new Open(loss, nowNanos, false),
                (known, _) -> new Open(loss, known.sinceNanos(), known.isReported()));
    }

    /** Returns the losses that have lasted long enough and have not been reported, and marks them as reported. */
    List<Loss> due(long nowNanos) {
        Predicate<Open> isDue = one -> !one.isReported() && nowNanos - one.sinceNanos() >= LASTING_NANOS;
        List<Loss> due = open.values().stream().filter(isDue).map(Open::loss).toList();
        if (!due.isEmpty()) {
            open.replaceAll((_, one) -> isDue.test(one) ? new Open(one.loss(), one.sinceNanos(), true) : one);
        }
        return due;
    }
}
