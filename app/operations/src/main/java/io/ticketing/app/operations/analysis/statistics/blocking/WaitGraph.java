package io.ticketing.app.operations.analysis.statistics.blocking;

import java.util.List;

/**
 * The graph of which client waits for which. Instances are immutable.
 *
 * @param links a limited number of edges, longest wait first
 * @param leftOut the number of edges beyond that limit
 * @param cycles the possible deadlocks
 * @param waits the number of waiting requests whose events were seen
 * @param unseen the number of further waiters that the server counts for its keys but whose events were not seen
 */
public record WaitGraph(List<WaitLink> links, int leftOut, List<WaitCycle> cycles, int waits, int unseen) {
    public static final WaitGraph NONE = new WaitGraph(List.of(), 0, List.of(), 0, 0);
}
