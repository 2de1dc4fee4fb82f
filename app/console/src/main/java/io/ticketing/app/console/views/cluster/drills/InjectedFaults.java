package io.ticketing.app.console.views.cluster.drills;

import io.ticketing.app.drills.faults.PlacedFault;
import io.ticketing.app.drills.reports.DrillReportFormatter;
import io.ticketing.app.operations.state.NodePair;
import java.util.List;

/**
 * The faults that this console deliberately causes in the displayed cluster. The nodes' own reports do not reveal all
 * of them: a leader that is cut off from its clients just looks idle. This record is immutable.
 *
 * @param isDrillRunning whether a drill is running, in any phase
 * @param isLocalCluster whether this console has started the displayed cluster
 * @param active the active faults of that cluster
 */
public record InjectedFaults(boolean isDrillRunning, boolean isLocalCluster, List<PlacedFault> active) {
    public static final InjectedFaults NONE = new InjectedFaults(false, false, List.of());

    /** Returns whether a drill is running or an injected fault is active. */
    public boolean any() {
        return isDrillRunning || !active.isEmpty();
    }

    /** Returns the active faults of the node at this slot, including its cut links. */
    public List<PlacedFault> of(int slot) {
        return active.stream().filter(fault -> fault.hits(slot)).toList();
    }

    /** Returns the links that are cut one by one. */
    public List<NodePair> cutLinks() {
        return active.stream().flatMap(fault -> fault.link().stream()).toList();
    }

    /** Returns the label and the place of each fault, such as "Isolate from clients (n0)". */
    public List<String> named() {
        return active.stream()
                .map(fault -> DrillReportFormatter.LOCALIZED.action(fault) + " (" + fault.target() + ")")
                .toList();
    }
}
