package io.ticketing.app.drill;

import java.time.Duration;

/**
 * How a drill goes.
 *
 * @param workers that acquire and release without pause
 * @param keys that they contend for
 * @param waitSeconds of every acquire
 * @param leaseSeconds of every acquire; what a lost reply may have locked is free again after it
 * @param before under load before the fault
 * @param after under load after it; longer than an election and a lease
 * @param undone under load after the fault was undone, to see a node come back
 */
public record DrillPlan(
        Fault fault,
        int workers,
        int keys,
        int waitSeconds,
        int leaseSeconds,
        Duration before,
        Duration after,
        Duration undone) {
    /** How long a drill waits after the fault, unless it is told otherwise. */
    public static final int AFTER_SECONDS = 8;

    private static final Duration BEFORE = Duration.ofSeconds(3);
    private static final Duration UNDONE = Duration.ofSeconds(4);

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
