package io.ticketing.app.operations.analysis.health;

import io.ticketing.app.operations.state.CommitStall;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.observer.WarningLevels;
import io.ticketing.observer.proto.NodeFigures;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What one node reports about itself, compared with the others. It computes only what it is asked for.
 *
 * @param all the nodes of the cluster, including this one
 */
public record ReportedHealth(NodeState node, List<NodeState> all) {
    /** Returns the health of each node, in order. */
    public static List<ReportedHealth> of(List<NodeState> all) {
        return all.stream().map(node -> new ReportedHealth(node, all)).toList();
    }

    /** Returns whether the values are those of now, and not the last ones of a node that has stopped answering. */
    public boolean isCurrent() {
        return node.isLive() && node.hasStatistics();
    }

    /** Returns whether the node reports that it cannot commit, or that it grants nothing after a crash. */
    public boolean holdsUpGrants() {
        NodeFigures figures = node.facts().figures();
        return figures.getGraceMillis() > 0
                || TimeUnit.MILLISECONDS.toNanos(figures.getUncommittedMillis()) >= CommitStall.NOTICED_NANOS;
    }

    /** Returns whether the node has not caught up since its start, or a leader reports that it is far behind. */
    boolean isBehind() {
        return (node.facts().figures().getLogUnapplied() && !node.leads())
                || all.stream()
                        .filter(NodeState::leads)
                        .flatMap(leader -> leader.facts().figures().getFollowersList().stream())
                        .anyMatch(
                                lag -> lag.getSlot() == node.slot() && lag.getEntries() > WarningLevels.BEHIND_ENTRIES);
    }

    boolean lacksHeapForItsKeyLimit() {
        long needed = node.facts().welcome().getLimits().getKeys() * WarningLevels.HEAP_BYTES_PER_LOGGED_KEY;
        return isCurrent() && node.facts().figures().getHeapMaxBytes() < needed;
    }

    public FactReading read(NodeFact fact) {
        return new FactReader(node).read(fact);
    }

    /**
     * Returns whether the setting behind this fact is not that of the majority. Without a majority, all nodes differ. A
     * node that is away keeps its vote, so that a restart moves no marks, but it is no reason for one.
     */
    public boolean differs(NodeFact fact) {
        List<NodeState> known = all.stream().filter(NodeState::hasStatistics).toList();
        List<NodeState> others = known.stream()
                .filter(other -> NodeSetting.differ(fact, node, other))
                .toList();
        return isCurrent() && others.stream().anyMatch(NodeState::isLive) && 2 * others.size() >= known.size();
    }

    /** Returns the sentences that explain the fact's value and its marks, or an empty string. */
    public String note(NodeFact fact) {
        Optional<String> difference =
                NodeSetting.of(fact).filter(_ -> differs(fact)).map(setting -> setting.sentence(List.of(node.name())));
        return Stream.concat(difference.stream(), Stream.of(read(fact).note()))
                .collect(Collectors.joining(" "))
                .strip();
    }

    /** Returns the facts that are at or near a limit. */
    public List<NodeFact> warnings() {
        return where(fact -> read(fact).level().needsLook());
    }

    public List<NodeFact> differences() {
        return where(this::differs);
    }

    public List<NodeFact> unknowns() {
        return where(fact -> read(fact).level() == FactReading.Level.UNKNOWN);
    }

    private static List<NodeFact> where(Predicate<NodeFact> test) {
        return Stream.of(NodeFact.values()).filter(test).toList();
    }
}
