package io.ticketing.observer;

/**
 * Detects when the local monotonic clock and the server's have diverged. This happens when one machine sleeps, because
 * its clock stops. All instants that were computed from remaining durations are then wrong by the length of the sleep.
 */
final class ClockDriftDetector {
    /** The tolerance is larger than any error that network jitter could cause. */
    private static final long TOLERATED_NANOS = 1_000_000_000L;

    private boolean isKnown;
    private long offsetNanos;
    private long errorNanos;

    /**
     * Records a measurement, and returns whether the clocks have diverged since the previous one.
     *
     * @param serverNanos the server's clock when it answered
     * @param nowNanos the local clock when the answer arrived
     */
    boolean haveDiverged(long serverNanos, long nowNanos, long roundTripNanos) {
        long error = roundTripNanos / 2;
        long offset = serverNanos - (nowNanos - error);
        boolean parted = isKnown && Math.abs(offset - offsetNanos) > error + errorNanos + TOLERATED_NANOS;
        isKnown = true;
        offsetNanos = offset;
        errorNanos = error;
        return parted;
    }
}
