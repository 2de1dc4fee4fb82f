package io.ticketing.app.operations.analysis.nodes;

import io.ticketing.app.operations.state.MissingLeader;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Nodes;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Decides from the nodes' newest reports whether slow disks hold a cluster up. A slow disk does no harm as long as the
 * leader and a majority can do without it.
 */
public final class SlowDisks {
    private SlowDisks() {}

    /** Returns the nodes with slow disks if there is no leader, and every majority that could elect one includes such a node. */
    public static List<NodeState> delayingElection(Nodes nodes) {
        return nodes.missingLeader().orElse(null) instanceof MissingLeader.NoneElected
                ? neededAmong(nodes.all().stream().filter(NodeState::isLive).toList(), nodes)
                : List.of();
    }

    /** Returns the nodes whose slow disks every grant waits for: the leader, and followers that its majority needs. */
    public static List<NodeState> delayingGrants(Nodes nodes) {
        return nodes.leader().map(leader -> delayingGrants(nodes, leader)).orElse(List.of());
    }

    private static List<NodeState> delayingGrants(Nodes nodes, NodeState leader) {
        List<NodeState> group = nodes.all().stream()
                .filter(node -> node.equals(leader) || isHeardBy(leader, node))
                .toList();
        List<NodeState> needed = neededAmong(group, nodes);
        return needed.isEmpty() && isSlow(leader) ? List.of(leader) : needed;
    }

    private static boolean isHeardBy(NodeState leader, NodeState node) {
        return leader.facts().figures().getFollowersList().stream()
                .anyMatch(follower -> follower.getSlot() == node.slot()
                        && TimeUnit.MILLISECONDS.toNanos(follower.getSinceContactMillis()) < NodeAbsences.GRACE_NANOS);
    }

    /** Returns the slow nodes of a group that is a majority only with them. */
    private static List<NodeState> neededAmong(List<NodeState> group, Nodes nodes) {
        List<NodeState> slow = group.stream().filter(SlowDisks::isSlow).toList();
        int majority = nodes.all().size() / 2 + 1;
        return group.size() >= majority && group.size() - slow.size() < majority ? slow : List.of();
    }

    /** Returns whether the node reports that its disk is slow now, whether or not that does harm. */
    public static boolean isSlow(NodeState node) {
        return node.isLive() && node.facts().figures().getDisk().getSlow();
    }
}
