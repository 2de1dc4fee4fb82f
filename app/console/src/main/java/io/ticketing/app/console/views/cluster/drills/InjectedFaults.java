package io.ticketing.app.console.views.cluster.drills;

import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.reports.DrillReportFormatter;
import io.ticketing.app.operations.state.NodeState;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The faults that this console deliberately causes in the displayed cluster. The nodes' own reports do not reveal all
 * of them: a leader that is cut off from its clients just looks idle. This record is immutable.
 *
 * @param isDrillRunning whether a drill is running, in any phase
 * @param bySlot the active faults of each node of the locally started cluster, by node index; empty for any other
 *     server
 */
public record InjectedFaults(boolean isDrillRunning, List<Set<Fault>> bySlot) {
    public static final InjectedFaults NONE = new InjectedFaults(false, List.of());

    /** Returns whether a drill is running or an injected fault is active. */
    public boolean any() {
        return isDrillRunning || bySlot.stream().anyMatch(faults -> !faults.isEmpty());
    }

    /** Returns whether this console has started the displayed cluster. */
    public boolean isLocalCluster() {
        return !bySlot.isEmpty();
    }

    /** Returns the active faults of the node at this slot. */
    public Set<Fault> of(int slot) {
        return slot >= 0 && slot < bySlot.size() ? bySlot.get(slot) : Set.of();
    }

    /** Returns the label and the node of each fault, such as "Isolate from clients (n0)". */
    public List<String> named() {
        return IntStream.range(0, bySlot.size())
                .boxed()
                .flatMap(slot -> bySlot.get(slot).stream()
                        .sorted()
                        .map(fault ->
                                DrillReportFormatter.LOCALIZED.action(fault) + " (" + NodeState.nameOf(slot) + ")"))
                .toList();
    }
}
