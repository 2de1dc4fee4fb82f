package io.ticketing.app.ui.nodes;

import io.ticketing.app.state.NodeState;
import io.ticketing.app.state.Nodes;
import io.ticketing.observer.proto.FollowerLag;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;

/**
 * A node beside the others. Immutable.
 *
 * @param leads whether the console takes it for the leader
 * @param isOfAnotherLeader whether it names another leader than the one that leads, or than others do where none leads
 * @param isOfAnotherTerm whether it is in an earlier term than others
 * @param differs whether its state was found to differ at an equal index
 * @param behind how many entries it is behind the highest commit that is known; empty unless it speaks now,
 *     and where a node that is not seen may be further
 * @param seenByLeader what the leader says of it, at the leader itself nothing
 */
public record NodeRow(
        NodeState node,
        boolean leads,
        boolean isOfAnotherLeader,
        boolean isOfAnotherTerm,
        boolean differs,
        OptionalLong behind,
        Optional<FollowerLag> seenByLeader) {
    /** The node's observer address. */
    HostPort id() {
        return node.id();
    }

    /** All nodes, in their order. */
    static List<NodeRow> of(Nodes nodes) {
        return nodes.all().stream().map(node -> row(nodes, node)).toList();
    }

    private static NodeRow row(Nodes nodes, NodeState node) {
        Optional<NodeState> leader = nodes.leader();
        return new NodeRow(
                node,
                leader.filter(found -> found.id().equals(node.id())).isPresent(),
                speaks(node) && disagrees(nodes, leader, node),
                speaks(node) && node.term() < highest(nodes, NodeState::term),
                node.slot() != NodeState.NO_SLOT && nodes.divergences().concern(node.slot()),
                behind(nodes, node),
                leader.flatMap(found -> found.facts().figures().getFollowersList().stream()
                        .filter(lag -> lag.getSlot() == node.slot())
                        .findFirst()));
    }

    private static boolean speaks(NodeState node) {
        return node.isLive() && node.hasFigures();
    }

    /** A node that knows of no leader contradicts nobody. */
    private static boolean disagrees(Nodes nodes, Optional<NodeState> leader, NodeState node) {
        int claimed = node.claimedLeader();
        if (claimed < 0) {
            return false;
        }
        return leader.isPresent()
                ? claimed != leader.get().slot()
                : nodes.all().stream()
                        .anyMatch(other ->
                                speaks(other) && other.claimedLeader() >= 0 && other.claimedLeader() != claimed);
    }

    private static OptionalLong behind(Nodes nodes, NodeState node) {
        if (!speaks(node)) {
            return OptionalLong.empty();
        }
        long commit = highest(nodes, other -> other.facts().figures().getCommitIndex());
        long entries = Math.max(0, commit - node.facts().figures().getAppliedIndex());
        // Without the leader, a node that is not seen may be further than all that are.
        boolean isInDoubt = entries == 0
                && nodes.leader().isEmpty()
                && !nodes.all().stream().allMatch(NodeRow::speaks);
        return isInDoubt ? OptionalLong.empty() : OptionalLong.of(entries);
    }

    private static long highest(Nodes nodes, ToLongFunction<NodeState> value) {
        return nodes.all().stream()
                .filter(NodeRow::speaks)
                .mapToLong(value)
                .max()
                .orElse(0);
    }
}
