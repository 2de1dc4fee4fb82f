package io.ticketing.app.drills.plans;

import io.ticketing.protocol.WireVersion;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The cluster and the faults of a drill for an application. {@link PlanReader} reads a plan and has the built-in one,
 * and {@link PlanWriter} writes one. See {@code docs/fault-plans.md}.
 *
 * @param nodes the size of the cluster, 3 or 5
 * @param electionTimeout the nodes' election timeout, if it is not the default
 * @param seed the seed of the random choices; without one, each run picks its own
 * @param isThorough whether the plan waits for the workers after each fault, and goes on after its last fault until
 *     the application has met each hardship and the loss of each node
 * @param stalls at how many moments of the work under each pattern of keys a thorough plan pauses a holder
 */
public record FaultPlan(
        int nodes,
        WireVersion wire,
        Optional<ElectionTimeout> electionTimeout,
        OptionalLong seed,
        boolean isThorough,
        int stalls,
        List<PlannedFault> faults) {
    /** So many stalls find every window that is a tenth of the work, in about 40 s with a lease of 3 s. */
    public static final int DEFAULT_STALLS = 10;

    public static final int MAX_STALLS = 100;

    public FaultPlan {
        faults = List.copyOf(faults);
    }

    /** The range from which a follower picks how long it waits for its leader. */
    public record ElectionTimeout(int minMillis, int maxMillis) {}

    /** Returns a plan with the default election timeout and no seed. */
    public static FaultPlan of(int nodes, WireVersion wire, List<PlannedFault> faults) {
        return new FaultPlan(nodes, wire, Optional.empty(), OptionalLong.empty(), false, DEFAULT_STALLS, faults);
    }

    /** Returns the arguments that each node needs for this plan. */
    public List<String> nodeFlags() {
        return electionTimeout
                .map(range -> List.of("--election-timeout-ms", range.minMillis() + ".." + range.maxMillis()))
                .orElse(List.of());
    }
}
