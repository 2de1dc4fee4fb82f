package io.ticketing.app.operations.analysis.statistics.blocking;

import java.util.List;

/**
 * The graph of which client waits for which. Instances are immutable.
 *
 * @param links the edges, longest wait first
 * @param cycles the possible deadlocks
 */
public record WaitGraph(List<WaitLink> links, List<WaitCycle> cycles) {
    public static final WaitGraph NONE = new WaitGraph(List.of(), List.of());

    /** Returns whether an edge is part of one of the cycles. */
    public boolean isOnCycle(WaitLink link) {
        return cycles.stream().anyMatch(cycle -> cycle.links().contains(link));
    }
}
