package io.ticketing.app.drill;

import java.time.Duration;

/**
 * How a drill goes.
 *
 * @param workers that acquire and release
 * @param keys that they contend for
 * @param waitSeconds of every acquire
 * @param leaseSeconds of every acquire; what a lost reply may have locked is free again after it
 * @param before under load before the fault
 * @param after under load after it; longer than an election and a lease
 * @param undone under load after the fault was undone, to see a node come back
 * @param hold how long a worker keeps a key; zero for as much load as there can be
 * @param retries whether a worker whose acquire was not answered asks again with the same owner, as the published 0.3 clients do
 */
public record DrillPlan(
        Fault fault,
        int workers,
        int keys,
        int waitSeconds,
        int leaseSeconds,
        Duration before,
        Duration after,
        Duration undone,
        Duration hold,
        boolean retries) {
    /** How long a drill waits after the fault, unless it is told otherwise. */
    public static final int AFTER_SECONDS = 8;

    private static final Duration BEFORE = Duration.ofSeconds(3);
    private static final Duration UNDONE = Duration.ofSeconds(4);

    private static final Duration LIGHT_HOLD = Duration.ofMillis(50);

    /** With workers that never pause, and do not repeat an acquire. */
    public DrillPlan(
            Fault fault,
            int workers,
            int keys,
            int waitSeconds,
            int leaseSeconds,
            Duration before,
            Duration after,
            Duration undone) {
        this(fault, workers, keys, waitSeconds, leaseSeconds, before, after, undone, Duration.ZERO, false);
    }

    /** The same with at most twenty grants a second for each worker, which can go on for long. */
    DrillPlan light() {
        return new DrillPlan(
                fault, workers, keys, waitSeconds, leaseSeconds, before, after, undone, LIGHT_HOLD, retries);
    }

    /** The same with workers that repeat an acquire that was not answered. */
    public DrillPlan withRetries() {
        return new DrillPlan(fault, workers, keys, waitSeconds, leaseSeconds, before, after, undone, hold, true);
    }

    /** Three seconds before the fault, and four after it was undone where it is. */
    public static DrillPlan of(Fault fault, int workers, int keys, int afterSeconds) {
        return new DrillPlan(
                fault,
                workers,
                keys,
                10,
                3,
                BEFORE,
                Duration.ofSeconds(afterSeconds),
                fault.isUndone() ? UNDONE : Duration.ZERO);
    }
}
