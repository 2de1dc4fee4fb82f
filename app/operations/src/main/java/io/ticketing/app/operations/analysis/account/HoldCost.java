package io.ticketing.app.operations.analysis.account;

/**
 * What one hold has cost the other clients.
 *
 * @param waitedNanos the time that all requests together have spent waiting because of it
 * @param polledNanos the time that clients have spent between tries without waiting
 */
public record HoldCost(long waitedNanos, long polledNanos, long failures, long refusedTries) {
    static final HoldCost NONE = new HoldCost(0, 0, 0, 0);

    HoldCost minus(HoldCost earlier) {
        return new HoldCost(
                Math.max(0, waitedNanos - earlier.waitedNanos),
                polledNanos - earlier.polledNanos,
                failures - earlier.failures,
                refusedTries - earlier.refusedTries);
    }
}
