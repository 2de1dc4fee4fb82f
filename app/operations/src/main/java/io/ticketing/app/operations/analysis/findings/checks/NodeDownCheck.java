package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.Variant;
import io.ticketing.app.operations.analysis.nodes.BrokenLinks;
import io.ticketing.app.operations.analysis.nodes.NodeAbsences;
import io.ticketing.app.operations.state.Link;
import io.ticketing.app.operations.state.NodeDisk;
import io.ticketing.app.operations.state.NodePair;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.protocol.HostPort;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds a node that has lost contact with its cluster. The check relies on the report of the leader or of a relay, because this program
 * may itself be cut off from a healthy node. If only a link is broken, it reports the link instead of a node.
 */
final class NodeDownCheck implements Check {

    /**
     * How long a missing node is reported with the lowest severity (notice) before it becomes a warning. A planned
     * restart takes less time.
     */
    private static final long RESTART_NANOS = 20 * SECOND;

    /** A working node reports at least once a second. */
    private static final long FRESH_NANOS = 2 * SECOND;

    private final NodeAbsences absences;
    private final AnsweringNodes counts;
    private final Map<HostPort, Long> lastSilentNanos = new HashMap<>();

    NodeDownCheck(NodeAbsences absences, AnsweringNodes counts) {
        this.absences = absences;
        this.counts = counts;
    }

    @Override
    public void examine(CheckRound now) {
        Nodes nodes = now.state().nodes();
        boolean awaitsRelay = nodes.isRelay()
                && nodes.all().stream()
                        .anyMatch(node -> !node.hasStatistics() && node.link() instanceof Link.Connecting);
        if (awaitsRelay || nodes.isDownBehindRelay()) {
            return;
        }
        BrokenLinks links = new BrokenLinks(nodes);
        // A node that has lost several links and its leader is cut off, as in a partition, and is reported once.
        List<NodeState> down = nodes.all().stream()
                .filter(node -> absences.isMissed(node) && !isBehindOneLink(node, links, nodes))
                .toList();
        down.forEach(node -> report(node, absences.missedSince(node).orElseThrow(), now));
        for (NodePair link : links.all()) {
            if (down.stream().noneMatch(node -> link.contains(node.slot()))) {
                report(link, links, down, now);
            }
        }
    }

    private static boolean isBehindOneLink(NodeState node, BrokenLinks links, Nodes nodes) {
        return nodes.leader()
                .filter(leader -> links.at(node.slot()).equals(List.of(NodePair.of(node.slot(), leader.slot()))))
                .isPresent();
    }

    private void report(NodePair link, BrokenLinks links, List<NodeState> down, CheckRound now) {
        Nodes nodes = now.state().nodes();
        List<NodeState> ends =
                nodes.all().stream().filter(node -> link.contains(node.slot())).toList();
        NodeState one = ends.getFirst();
        NodeState other = ends.getLast();
        // The leader misses a follower before the polls show why. The finding then continues as one about the link.
        Optional<NodeState> missed = ends.stream().filter(absences::isMissed).findFirst();
        long sinceNanos = links.sinceNanos(link);
        Symptom symptom = symptom(missed.<Object>map(NodeState::id).orElse(link), sinceNanos, false, now)
                .withSubject(missed.map(NodeState::name).orElseGet(() -> one.name() + "," + other.name()))
                .addSentence(
                        Variant.BROKEN_LINK.sentence(),
                        nameWithAddress(one, nodes),
                        nameWithAddress(other, nodes),
                        FindingMessage.time(sinceNanos))
                .withAdvice("down.advice.link", one.name(), other.name());
        List<String> vital = vital(nodes, links.all(), down);
        now.report(
                !vital.isEmpty() && hasMajority(nodes, now.nanos())
                        ? symptom.addSentence("down.vital", vital)
                        : symptom);
    }

    /** Returns the nodes without which no other node would reach a majority. */
    private static List<String> vital(Nodes nodes, List<NodePair> broken, List<NodeState> down) {
        List<Integer> up = nodes.all().stream()
                .filter(node -> !down.contains(node))
                .map(NodeState::slot)
                .toList();
        return up.stream()
                .filter(lost -> largestReach(
                                up.stream().filter(slot -> !slot.equals(lost)).toList(), broken)
                        < AnsweringNodes.majority(nodes))
                .map(NodeState::nameOf)
                .toList();
    }

    /** Returns how many of these nodes the best connected one reaches, including itself. */
    private static long largestReach(List<Integer> slots, List<NodePair> broken) {
        return slots.stream()
                .mapToLong(one -> slots.stream()
                        .filter(other -> !broken.contains(NodePair.of(one, other)))
                        .count())
                .max()
                .orElse(0);
    }

    private void report(NodeState node, long sinceNanos, CheckRound now) {
        Nodes nodes = now.state().nodes();
        long missed = nodes.all().stream().filter(absences::isMissed).count();
        long spare = nodes.all().size() - missed - AnsweringNodes.majority(nodes);
        // No other check reports that the clients of a relay have no leader.
        boolean mayBeUnserved = nodes.isRelay()
                && (spare < 0
                        || (nodes.leader().isEmpty()
                                && now.nanos() - node.claimedSinceNanos() >= NoLeaderCheck.ELECTION_NANOS));

        if (!node.isLive()) {
            lastSilentNanos.put(node.id(), now.nanos());
        }
        // A restarted node answers observers a moment before it follows the leader again.
        boolean isCutOff =
                node.isLive() && lastSilentNanos.getOrDefault(node.id(), Long.MIN_VALUE) < now.nanos() - RESTART_NANOS;
        Symptom symptom = symptom(node.id(), sinceNanos, mayBeUnserved, now)
                .withSubject(node.name())
                .addSentence(
                        nodes.isRelay() ? "relay.node" : isCutOff ? "down.cut" : "down.away",
                        nameWithAddress(node, nodes),
                        FindingMessage.time(sinceNanos));

        advise(symptom, node);
        List<String> others = unconfirmed(nodes);
        if (!others.isEmpty()) {
            symptom.addSentence("down.others", others);
        }
        now.report(spare == 0 && hasMajority(nodes, now.nanos()) ? symptom.addSentence("down.last") : symptom);
    }

    private Symptom symptom(Object identity, long sinceNanos, boolean isUrgent, CheckRound now) {
        Nodes nodes = now.state().nodes();
        long awayNanos = now.nanos() - sinceNanos;
        Severity severity = awayNanos < RESTART_NANOS && !isUrgent ? Severity.NOTICE : Severity.WARNING;
        return new Symptom(FindingKind.NODE_DOWN, identity, severity, sinceNanos)
                .seconds("awaySeconds", awayNanos)
                .count("nodes", nodes.all().size())
                .chart(() -> counts.chart(nodes, now.nanos()));
    }

    /** A follower answers its leader only when it has written, so a bad disk silences it like a bad network. */
    private static void advise(Symptom symptom, NodeState node) {
        NodeDisk disk = new NodeDisk(node);
        if (node.isLive() && disk.isBad()) {
            DiskDelay.addTo(symptom, List.of(disk))
                    .withAdvice(disk.fails() ? "disk.advice.fails" : "disk.advice.hangs", List.of(node.name()));
        } else {
            symptom.withAdvice(node.isReachable() ? "down.advice.cut" : "down.advice", node.name());
        }
    }

    /** That a node is not missed yet is no evidence, so only those count that are known to follow the leader now. */
    private boolean hasMajority(Nodes nodes, long nowNanos) {
        NodeState leader = nodes.leader().orElse(null);
        if (leader == null || nowNanos - leader.facts().statisticsNanos() >= FRESH_NANOS) {
            return false;
        }
        long following = nodes.all().stream()
                .filter(node -> !absences.isMissed(node))
                .filter(node -> node.equals(leader)
                        || absences.isHeardByPeers(node)
                        || (node.isLive() && node.claimedLeader() == leader.slot()))
                .count();
        return following >= AnsweringNodes.majority(nodes);
    }

    /** Returns the nodes that do not answer, and have no finding only because no leader is left to miss them. */
    private List<String> unconfirmed(Nodes nodes) {
        return nodes.all().stream()
                .filter(_ -> !nodes.isRelay() && nodes.link() instanceof Link.NoLeader)
                .filter(node -> absences.unseen(node).isPresent() && !absences.isMissed(node))
                .map(node -> nameWithAddress(node, nodes))
                .toList();
    }

    /**
     * Returns the node's name with the address that clients connect to. A recording stores only a node's observer
     * address, so the client address is taken from the node lists that the nodes send.
     */
    static String nameWithAddress(NodeState node, Nodes nodes) {
        int slot = node.slot();
        List<String> behindRelay = node.facts().welcome().getRelay().getServersList();
        if (slot >= 0 && slot < behindRelay.size()) {
            return node.name() + " (" + behindRelay.get(slot) + ")";
        }
        return nodes.all().stream()
                .map(each -> each.facts().welcome().getNodesList())
                .filter(told ->
                        slot >= 0 && slot < told.size() && told.get(slot).getListenersCount() > 0)
                .map(told -> node.name() + " (" + told.get(slot).getListeners(0).getAddress() + ")")
                .findFirst()
                .orElse(node.name());
    }
}
