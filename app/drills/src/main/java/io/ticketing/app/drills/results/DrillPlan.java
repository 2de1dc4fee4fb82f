package io.ticketing.app.drills.results;

import io.ticketing.app.drills.faults.ChosenFault;
import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.NodeChoice;
import java.time.Duration;

/**
 * The parameters of a drill.
 *
 * @param workers the number of workers that acquire and release
 * @param keys the number of keys that the workers contend for
 * @param waitSeconds the wait of every acquire
 * @param leaseSeconds the lease of every acquire; a key whose grant reply was lost is free again after this time
 * @param before how long the load runs before the fault
 * @param after how long the load runs after the fault has begun; longer than an election plus a lease
 * @param undone how long the load runs after the fault was undone, to measure a node's return
 * @param hold how long a worker holds a key; zero for maximum load
 * @param retries whether a worker retries an unanswered acquire with the same owner, as the published 0.3 clients do
 */
public record DrillPlan(
        ChosenFault chosen,
        int workers,
        int keys,
        int waitSeconds,
        int leaseSeconds,
        Duration before,
        Duration after,
        Duration undone,
        Duration hold,
        boolean retries) {
    /** The default time for which the load runs after the fault has begun. */
    public static final int AFTER_SECONDS = 8;

    private static final Duration BEFORE = Duration.ofSeconds(3);
    private static final Duration UNDONE = Duration.ofSeconds(4);

    private static final Duration LIGHT_HOLD = Duration.ofMillis(50);

    /** Creates a plan for a fault of the leader, whose workers never pause and never retry an acquire. */
    public DrillPlan(
            Fault fault,
            int workers,
            int keys,
            int waitSeconds,
            int leaseSeconds,
            Duration before,
            Duration after,
            Duration undone) {
        this(
                ChosenFault.of(fault, NodeChoice.LEADER),
                workers,
                keys,
                waitSeconds,
                leaseSeconds,
                before,
                after,
                undone,
                Duration.ZERO,
                false);
    }

    /**
     * Returns a copy in which each worker gets at most twenty grants a second, which is light enough to run for a long
     * time.
     */
    public DrillPlan light() {
        return new DrillPlan(
                chosen, workers, keys, waitSeconds, leaseSeconds, before, after, undone, LIGHT_HOLD, retries);
    }

    public Fault fault() {
        return chosen.fault();
    }

    /** Returns a copy whose workers retry an unanswered acquire. */
    public DrillPlan withRetries() {
        return new DrillPlan(chosen, workers, keys, waitSeconds, leaseSeconds, before, after, undone, hold, true);
    }

    /**
     * Returns the standard plan: three seconds of load before the fault and, if the fault is undone, four seconds after
     * that.
     */
    public static DrillPlan of(ChosenFault chosen, int workers, int keys, int afterSeconds) {
        return new DrillPlan(
                chosen,
                workers,
                keys,
                10,
                3,
                BEFORE,
                Duration.ofSeconds(afterSeconds),
                chosen.fault().isUndone() ? UNDONE : Duration.ZERO,
                Duration.ZERO,
                false);
    }

    /** Returns the standard plan for a fault of the leader. */
    public static DrillPlan of(Fault fault, int workers, int keys, int afterSeconds) {
        return of(ChosenFault.of(fault, NodeChoice.LEADER), workers, keys, afterSeconds);
    }
}
