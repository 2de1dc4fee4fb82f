package io.ticketing.app.insight;

import java.util.List;

/**
 * A figure over time, in slots of equal length. Immutable.
 *
 * @param fromNanos local monotonic instant at which the first slot begins
 * @param values the average of each slot, the oldest first, the last of a slot that may still be filling; NaN for time that was not observed
 */
public record Series(long fromNanos, long slotNanos, List<Double> values) {
    /** Without any slot. */
    public static final Series NONE = new Series(0, 1, List.of());

    /** Local monotonic instant at which this slot begins. */
    public long nanosAt(int slot) {
        return fromNanos + slot * slotNanos;
    }

    /** The highest value that is known; 0 without any. */
    public double highest() {
        return values.stream().filter(value -> !value.isNaN()).reduce(0.0, Math::max);
    }
}
