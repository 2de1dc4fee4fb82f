package io.ticketing.app.ui.shell;

import io.ticketing.app.state.ConsoleState;
import io.ticketing.app.state.Link;
import io.ticketing.app.state.MissingLeader;
import io.ticketing.app.state.NodeState;
import io.ticketing.app.state.Nodes;
import io.ticketing.app.state.Target;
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
 * Which losses are worth a notice: one that lasts, once until it is over, however often connecting again fails meanwhile. That no
 * node is seen is one loss, not one for each. So a machine that slept, or changed its network, says little or nothing.
 */
final class ConnectionLosses {
    static final long LASTING_NANOS = 1_000_000_000L;

    private final Map<Object, Open> open = new LinkedHashMap<>();
    private final Set<HostPort> seen = new HashSet<>();
    private Optional<Target> target = Optional.empty();
    private boolean isMajorityLost;

    /** What is not as it should be. */
    sealed interface Loss {
        /** Nothing comes from the server, or from any node. */
        record LinkLost(Problem reason) implements Loss {}

        /** Nodes are seen, and none of them leads. */
        record NoLeader(MissingLeader why) implements Loss {}

        /** A node is not seen any more, while others are. */
        record NodeLost(String name, Problem reason) implements Loss {}
    }

    private record Open(Loss loss, long sinceNanos, boolean isTold) {}

    /** Takes the state as it is now. */
    void look(ConsoleState state, long nowNanos) {
        if (!state.target().equals(target)) {
            target = state.target();
            open.clear();
            seen.clear();
            isMajorityLost = false;
        }
        lookAtLink(state, nowNanos);
        lookAtNodes(state.nodes(), nowNanos);
    }

    /** While an attempt is under way the loss is neither new nor over. */
    private void lookAtLink(ConsoleState state, long nowNanos) {
        switch (state.link()) {
            case Link.Live _ -> {
                isMajorityLost = false;
                open.remove(Loss.LinkLost.class);
                open.remove(Loss.NoLeader.class);
            }
            case Link.Lost lost -> {
                open.remove(Loss.NoLeader.class);
                note(Loss.LinkLost.class, new Loss.LinkLost(lost.reason()), nowNanos);
            }
            // While the first leader is looked for there is nothing to say.
            case Link.NoLeader _
            when state.nodes().leadership().slot() != NodeState.NO_SLOT -> {
                open.remove(Loss.LinkLost.class);
                noteNoLeader(new Loss.NoLeader(state.nodes().missingLeader().orElseThrow()), nowNanos);
            }
            case Link.None _, Link.Connecting _, Link.Silent _, Link.Refused _, Link.Reading _, Link.NoLeader _ -> {}
        }
    }

    /** A lost majority is told even if something milder was told before, but only once. */
    private void noteNoLeader(Loss.NoLeader loss, long nowNanos) {
        if (loss.why() instanceof MissingLeader.NoMajority && !isMajorityLost) {
            isMajorityLost = true;
            open.computeIfPresent(Loss.NoLeader.class, (_, known) -> new Open(loss, known.sinceNanos(), false));
        }
        note(Loss.NoLeader.class, loss, nowNanos);
    }

    private void lookAtNodes(Nodes nodes, long nowNanos) {
        boolean anyLive = nodes.all().stream().anyMatch(NodeState::isLive);
        for (NodeState node : nodes.all()) {
            if (node.isLive()) {
                seen.add(node.id());
            }
            if (node.isLive() || !anyLive) {
                open.remove(node.id());
            } else if (node.isOfCluster() && seen.contains(node.id()) && node.link() instanceof Link.Lost lost) {
                note(node.id(), new Loss.NodeLost(node.name(), lost.reason()), nowNanos);
            }
        }
    }

    private void note(Object what, Loss loss, long nowNanos) {
        open.merge(
                what,
                new Open(loss, nowNanos, false),
                (known, _) -> new Open(loss, known.sinceNanos(), known.isTold()));
    }

    /** What has lasted by now and was not told yet. */
    List<Loss> due(long nowNanos) {
        Predicate<Open> isDue = one -> !one.isTold() && nowNanos - one.sinceNanos() >= LASTING_NANOS;
        List<Loss> due = open.values().stream().filter(isDue).map(Open::loss).toList();
        if (!due.isEmpty()) {
            open.replaceAll((_, one) -> isDue.test(one) ? new Open(one.loss(), one.sinceNanos(), true) : one);
        }
        return due;
    }
}
