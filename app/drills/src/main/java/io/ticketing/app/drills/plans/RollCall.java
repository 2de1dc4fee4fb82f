package io.ticketing.app.drills.plans;

import java.util.List;
import java.util.OptionalInt;
import java.util.Set;

/**
 * A period in which the drill waited for each worker to be served. Instants are values of {@link System#nanoTime}.
 *
 * @param lostNode the node that was down throughout, if that was the question
 * @param hadLeader false if the cluster was without a leader for so long that the call says nothing about the workers
 * @param absent the ids of the workers that were not served
 * @param weakened the workers that do less at once than before the faults; only the last call looks for them
 */
public record RollCall(
        long sinceNanos,
        long untilNanos,
        OptionalInt lostNode,
        boolean hadLeader,
        Set<Integer> absent,
        List<Weakened> weakened) {
    /** A client that kept {@code before} requests or locks open at once, and now at most {@code after}. */
    public record Weakened(int client, int before, int after) {}
}
