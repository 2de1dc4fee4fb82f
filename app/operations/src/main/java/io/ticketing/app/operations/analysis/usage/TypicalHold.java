package io.ticketing.app.operations.analysis.usage;

/**
 * The time for which a key is usually held, in nanoseconds.
 *
 * @param p90Nanos the 90th percentile of the hold times
 * @param longestHarmlessNanos the longest hold that its holder released before it had hurt anybody
 * @param isWellKnown whether enough holds were seen to call a longer one unusual
 */
public record TypicalHold(long medianNanos, long p90Nanos, long longestHarmlessNanos, boolean isWellKnown) {
    /** Returns whether a hold of this duration is more than {@code times} times the 90th percentile. */
    public boolean isExceeded(int times, long heldNanos) {
        return heldNanos > times * p90Nanos;
    }

    /** Returns the time within which an ordinary hold ends. */
    public long longestOrdinaryNanos() {
        return 2 * p90Nanos;
    }

    /** Returns whether a hold of about this duration has ended well before. */
    public boolean hasPrecedent(long heldNanos) {
        return heldNanos <= Math.max(p90Nanos, longestHarmlessNanos) * 3 / 2;
    }
}
