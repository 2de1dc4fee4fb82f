package io.ticketing.app.operations.support.doctor;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Role;
import io.ticketing.problem.Problem;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Compares what the nodes of a cluster report about their leader and their state. Instances are immutable.
 *
 * @param nodes the statistics of each node, taken as close together in time as possible
 */
record ClusterAgreement(List<QueriedNode> nodes) {
    /** A node's statistics, and the address at which the node was queried. */
    record QueriedNode(String address, NodeFigures figures) {}

    ClusterAgreement {
        nodes = List.copyOf(nodes);
    }

    /**
     * Returns whether all nodes name the same leader in the same term. The leader must confirm its role, unless it is a
     * node that could not be queried.
     */
    boolean agreesOnLeader() {
        return (leaders() == 1 || allFollow())
                && allAgreeOn(NodeFigures::getLeaderSlot)
                && allAgreeOn(NodeFigures::getTerm);
    }

    private boolean allFollow() {
        return nodes.stream()
                .map(QueriedNode::figures)
                .allMatch(figures -> figures.getRole() == Role.ROLE_FOLLOWER && figures.getLeaderSlot() >= 0);
    }

    private boolean allAgreeOn(Function<NodeFigures, Object> figure) {
        return nodes.stream().map(QueriedNode::figures).map(figure).distinct().count() == 1;
    }

    private long leaders() {
        return nodes.stream()
                .filter(said -> said.figures().getRole() == Role.ROLE_LEADER)
                .count();
    }

    /** Describes which leader the nodes report. */
    Problem describeLeader() {
        NodeFigures any = nodes.getFirst().figures();
        return agreesOnLeader()
                ? AppProblem.of("doctor.leader", nodes.size(), any.getLeaderSlot(), any.getTerm())
                : nodes.stream()
                        .map(ClusterAgreement::describeNode)
                        .reduce((first, second) -> AppProblem.of("doctor.list", first, second))
                        .orElseThrow();
    }

    private static Problem describeNode(QueriedNode node) {
        NodeFigures figures = node.figures();
        return figures.getLeaderSlot() < 0
                ? AppProblem.of("doctor.leader.none", node.address(), figures.getTerm())
                : AppProblem.of("doctor.leader.slot", node.address(), figures.getLeaderSlot(), figures.getTerm());
    }

    /**
     * Returns whether nodes with the same applied index have different checksums of their lock state, which must never
     * happen.
     */
    boolean isDiverged() {
        return nodes.stream()
                .collect(Collectors.groupingBy(
                        said -> said.figures().getAppliedIndex(),
                        Collectors.mapping(said -> said.figures().getStateChecksum(), Collectors.toSet())))
                .values()
                .stream()
                .anyMatch(checksums -> checksums.size() > 1);
    }

    /** Describes the applied index of each node. */
    Problem describeIndexes() {
        return nodes.stream()
                .map(node -> AppProblem.of(
                        "doctor.state.index", node.address(), node.figures().getAppliedIndex()))
                .reduce((first, second) -> AppProblem.of("doctor.comma", first, second))
                .orElseThrow();
    }

    /**
     * Returns whether two nodes have the same applied index, so that {@link #isDiverged} has something to compare.
     * Under load, all indexes may differ.
     */
    boolean hasSharedIndex() {
        return nodes.stream()
                        .map(said -> said.figures().getAppliedIndex())
                        .distinct()
                        .count()
                < nodes.size();
    }

    /** Returns by how many log entries the slowest node is behind the fastest. */
    long lag() {
        var indexes = nodes.stream()
                .mapToLong(said -> said.figures().getAppliedIndex())
                .summaryStatistics();
        return indexes.getMax() - indexes.getMin();
    }
}
