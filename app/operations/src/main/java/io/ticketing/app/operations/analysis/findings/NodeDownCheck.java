package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.protocol.HostPort;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Finds a node that has lost contact with its cluster. The check relies on the leader's report, because this program
 * may itself be cut off from a healthy node.
 */
final class NodeDownCheck implements Check {
    private static final long GRACE_NANOS = 3 * SECOND;

    /**
     * How long a missing node is reported with the lowest severity (notice) before it becomes a warning. A planned
     * restart takes less time.
     */
    private static final long RESTART_NANOS = 20 * SECOND;

    private final Map<HostPort, Long> downSinceNanos = new HashMap<>();

    private final NodeAbsenceTracker tracker;

    NodeDownCheck(NodeAbsenceTracker tracker) {
        this.tracker = tracker;
    }

    @Override
    public FindingKind kind() {
        return FindingKind.NODE_DOWN;
    }

    @Override
    public boolean worksThroughRelay() {
        return false;
    }

    @Override
    public boolean needsKeys() {
        return false;
    }

    @Override
    public void examine(CheckRound now) {
        Nodes nodes = now.state().nodes();
        if (nodes.isCluster()) {
            nodes.all().forEach(node -> downSince(node, now)
                    .ifPresentOrElse(
                            sinceNanos -> report(node, downSinceNanos.merge(node.id(), sinceNanos, Math::min), now),
                            () -> downSinceNanos.remove(node.id())));
        }
    }

    /**
     * Returns since when the node has been down, or empty if it is not down. While there is no leader, a node that was
     * already down stays down until it responds, and a node that fails is left to {@link NoLeaderCheck}.
     */
    private OptionalLong downSince(NodeState node, CheckRound now) {
        Nodes nodes = now.state().nodes();
        Long known = downSinceNanos.get(node.id());
        Optional<NodeAbsenceTracker.Absence> absence = tracker.absence(node);
        if (nodes.leader().isEmpty()) {
            return known != null && !node.isLive() ? OptionalLong.of(known) : OptionalLong.empty();
        }
        OptionalLong contactNanos = NodeAbsenceTracker.lastContactNanos(nodes, node);
        // If a new leader has never heard from the node, it reports the time of its own election as the time of the
        // node's last reply. Only a later time shows a real reply.
        boolean isHeard = contactNanos.orElse(Long.MIN_VALUE)
                > now.observations().tracker().termSinceNanos() + SECOND;
        if (known != null && !isHeard && !node.isLive()) {
            return OptionalLong.of(known);
        }
        if (contactNanos.isEmpty()) {
            return absence.stream()
                    .mapToLong(NodeAbsenceTracker.Absence::sinceNanos)
                    .filter(nanos -> now.nanos() - nanos >= GRACE_NANOS)
                    .findFirst();
        }
        long sinceNanos = contactNanos.getAsLong();
        return nodes.leader().get().facts().statisticsNanos() - sinceNanos < GRACE_NANOS
                ? OptionalLong.empty()
                : OptionalLong.of(
                        isHeard
                                ? sinceNanos
                                : Math.min(
                                        sinceNanos,
                                        absence.map(NodeAbsenceTracker.Absence::sinceNanos)
                                                .orElse(sinceNanos)));
    }

    private void report(NodeState node, long sinceNanos, CheckRound now) {
        Nodes nodes = now.state().nodes();
        int spare = nodes.all().size() - downSinceNanos.size() - NodeAbsenceTracker.majority(nodes);
        Severity severity = now.nanos() - sinceNanos < RESTART_NANOS ? Severity.NOTICE : Severity.WARNING;
        Symptom symptom = new Symptom(kind(), node.id(), severity, sinceNanos)
                .withSubject(node.name())
                .addSentence(
                        node.isLive() ? "down.cut" : "down.away",
                        nameWithAddress(node, nodes),
                        FindingMessage.time(sinceNanos))
                .seconds("awaySeconds", now.nanos() - sinceNanos)
                .count("nodes", nodes.all().size())
                .withAdvice(new NextStep.ShowNodes(), node.isLive() ? "down.advice.cut" : "down.advice", node.name())
                .chart(() -> tracker.chart(nodes, now.nanos()));
        now.report(nodes.leader().isPresent() && spare == 0 ? symptom.addSentence("down.last") : symptom);
    }

    /**
     * Returns the node's name with the address that clients connect to. A recording stores only a node's monitoring
     * (observer) address, so the client address is taken from the node lists that the nodes send.
     */
    static String nameWithAddress(NodeState node, Nodes nodes) {
        return nodes.all().stream()
                .map(each -> each.facts().welcome().getNodesList())
                .filter(told -> node.slot() >= 0
                        && node.slot() < told.size()
                        && told.get(node.slot()).getListenersCount() > 0)
                .map(told -> node.name() + " ("
                        + told.get(node.slot()).getListeners(0).getAddress() + ")")
                .findFirst()
                .orElse(node.name());
    }
}
