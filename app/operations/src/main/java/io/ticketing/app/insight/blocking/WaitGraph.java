package io.ticketing.app.insight.blocking;

import java.util.List;

/**
 * Who waits for whom. Immutable.
 *
 * @param links by the length of their wait, the longest first, a bounded number
 * @param leftOut how many links are beyond that number
 * @param cycles possible deadlocks
 * @param waits how many requests wait, as far as their events were seen
 * @param unseen how many more wait by the state of the keys, whose events were not seen
 */
public record WaitGraph(List<WaitLink> links, int leftOut, List<WaitCycle> cycles, int waits, int unseen) {
    public static final WaitGraph NONE = new WaitGraph(List.of(), 0, List.of(), 0, 0);
}
