package io.ticketing.app.drills.plans;

import io.ticketing.app.operations.action.Intent;
import io.ticketing.protocol.WireVersion;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The cluster, the faults and the requests of a drill. {@link PlanReader} reads a plan and has the built-in one,
 * and {@link PlanWriter} writes one. See {@code docs/fault-plans.md}.
 *
 * @param nodes the size of the cluster, 3 or 5
 * @param electionTimeout the nodes' election timeout, if it is not the default
 * @param seed the seed of the random choices; without one, each run picks its own
 * @param isThorough whether the plan waits for the workers after each fault, and goes on after its last fault until
 *     the application has met each hardship and the loss of each node
 * @param stalls at how many moments of the work under each pattern of keys a thorough plan pauses a holder
 * @param test the requests that are sent if the plan is played without an application
 */
public record FaultPlan(
        int nodes,
        WireVersion wire,
        Optional<ElectionTimeout> electionTimeout,
        OptionalLong seed,
        boolean isThorough,
        int stalls,
        List<PlannedFault> faults,
        SavedTest test) {
    /** So many stalls find every window that is a tenth of the work, in about 40 s with a lease of 3 s. */
    public static final int DEFAULT_STALLS = 10;

    public static final int MAX_STALLS = 100;

    public FaultPlan {
        faults = List.copyOf(faults);
    }

    /** The range from which a follower picks how long it waits for its leader. */
    public record ElectionTimeout(int minMillis, int maxMillis) {}

    /** Returns a plan with the default election timeout and no seed. */
    public static FaultPlan of(int nodes, WireVersion wire, List<PlannedFault> faults, SavedTest test) {
        return new FaultPlan(nodes, wire, Optional.empty(), OptionalLong.empty(), false, DEFAULT_STALLS, faults, test);
    }

    /** Returns whether only an application can make sense of the plan. One with requests is played as far as it goes. */
    public boolean needsApplication() {
        return test.requests().isEmpty()
                && (isThorough || faults.isEmpty() || faults.stream().anyMatch(PlannedFault::needsApplication));
    }

    /** Returns the intent that starts a new cluster for this plan. See {@link Intent.StartLocalCluster} for the edition. */
    public Intent.StartLocalCluster cluster(long edition) {
        return new Intent.StartLocalCluster(nodes, wire, nodeFlags(), edition);
    }

    /** Returns the arguments that each node needs for this plan. */
    public List<String> nodeFlags() {
        return electionTimeout
                .map(range -> List.of("--election-timeout-ms", range.minMillis() + ".." + range.maxMillis()))
                .orElse(List.of());
    }
}
