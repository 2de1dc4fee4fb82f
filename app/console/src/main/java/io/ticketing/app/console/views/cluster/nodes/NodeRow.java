package io.ticketing.app.console.views.cluster.nodes;

import io.ticketing.app.operations.analysis.health.ReportedHealth;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.observer.proto.FollowerLag;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;

/**
 * An immutable row that compares one node with the others.
 *
 * @param leads whether the console regards this node as the leader
 * @param disagreesOnLeader whether this node names a leader other than the actual one or, if there is none, other than
 *     the one that other nodes name
 * @param hasOlderTerm whether this node is in an earlier term than another node
 * @param differs whether this node's state was found to differ from another's at the same index
 * @param behind the number of entries by which this node lags the highest known commit; empty if the node is not live,
 *     or if it looks up to date but an unobserved node may be further ahead
 * @param seenByLeader the leader's report on this node; empty for the leader itself
 * @param exitReason why the node exited by itself, which is known only for a node that the console started
 */
public record NodeRow(
        NodeState node,
        boolean leads,
        boolean disagreesOnLeader,
        boolean hasOlderTerm,
        boolean differs,
        OptionalLong behind,
        Optional<FollowerLag> seenByLeader,
        Optional<Problem> exitReason,
        ReportedHealth health) {
    /** Returns the address of the node's observer port, which identifies the node. */
    HostPort id() {
        return node.id();
    }

    /** Returns a row for each node, in order. */
    static List<NodeRow> of(Nodes nodes, Map<HostPort, Problem> exitReasons) {
        return nodes.all().stream().map(node -> row(nodes, node, exitReasons)).toList();
    }

    private static NodeRow row(Nodes nodes, NodeState node, Map<HostPort, Problem> exitReasons) {
        Optional<NodeState> leader = nodes.leader();
        boolean leads = leader.filter(found -> found.id().equals(node.id())).isPresent();
        boolean hasOlderTerm = isReporting(node) && node.term() < highest(nodes, NodeState::term);
        Optional<FollowerLag> seen = leader.flatMap(found -> found.facts().figures().getFollowersList().stream()
                .filter(lag -> lag.getSlot() == node.slot())
                .findFirst());
        return new NodeRow(
                node,
                leads,
                isReporting(node) && disagrees(nodes, leader, node),
                hasOlderTerm,
                node.slot() != NodeState.NO_SLOT && nodes.divergences().concern(node.slot()),
                behind(nodes, node, leads && !hasOlderTerm, seen),
                seen,
                Optional.ofNullable(exitReasons.get(node.id())),
                new ReportedHealth(node, nodes.all()));
    }

    private static boolean isReporting(NodeState node) {
        return node.isLive() && node.hasStatistics();
    }

    /** Returns whether the node names a conflicting leader. A node that knows no leader never disagrees. */
    private static boolean disagrees(Nodes nodes, Optional<NodeState> leader, NodeState node) {
        int claimed = node.claimedLeader();
        if (claimed < 0) {
            return false;
        }
        return leader.isPresent()
                ? claimed != leader.get().slot()
                : nodes.all().stream()
                        .anyMatch(other ->
                                isReporting(other) && other.claimedLeader() >= 0 && other.claimedLeader() != claimed);
    }

    /**
     * The nodes report at different moments, so under load the older of two reports always seems to lag. The current
     * leader therefore has no lag, and a follower has at most the lag that the leader and it have measured themselves.
     */
    private static OptionalLong behind(
            Nodes nodes, NodeState node, boolean isCurrentLeader, Optional<FollowerLag> seen) {
        if (!isReporting(node) || node.isRelay()) {
            return OptionalLong.empty();
        }
        if (isCurrentLeader) {
            return OptionalLong.of(0);
        }
        NodeFigures own = node.facts().figures();
        long commit = highest(nodes, other -> other.facts().figures().getCommitIndex());
        long measured = seen.filter(_ -> nodes.leader()
                        .filter(leader -> leader.term() == node.term())
                        .isPresent())
                .map(lag -> lag.getEntries() + own.getCommitIndex() - own.getAppliedIndex())
                .orElse(Long.MAX_VALUE);
        long entries = Math.max(0, Math.min(measured, commit - own.getAppliedIndex()));
        // Without a leader, an unobserved node may be ahead of all the observed ones.
        boolean isInDoubt = entries == 0
                && nodes.leader().isEmpty()
                && !nodes.all().stream().allMatch(NodeRow::isReporting);
        return isInDoubt ? OptionalLong.empty() : OptionalLong.of(entries);
    }

    private static long highest(Nodes nodes, ToLongFunction<NodeState> value) {
        return nodes.all().stream()
                .filter(NodeRow::isReporting)
                .mapToLong(value)
                .max()
                .orElse(0);
    }
}
