package io.ticketing.app.operations.analysis.statistics.pattern;

import io.ticketing.app.operations.analysis.series.Samples;
import java.util.Optional;

/**
 * The typical time for which keys are held, in nanoseconds.
 *
 * @param p90Nanos the 90th percentile of the hold times
 */
public record TypicalHold(long medianNanos, long p90Nanos) {
    private static final long NANOS_PER_MICRO = 1_000;

    /** Computes the typical hold time from samples in microseconds. Returns empty if there are no samples. */
    public static Optional<TypicalHold> of(Samples holdMicros) {
        return holdMicros.count() == 0
                ? Optional.empty()
                : Optional.of(new TypicalHold(
                        holdMicros.percentile(50) * NANOS_PER_MICRO, holdMicros.percentile(90) * NANOS_PER_MICRO));
    }

    /** Returns whether a hold of this duration is more than {@code times} times the 90th percentile. */
    public boolean isExceeded(int times, long heldNanos) {
        return heldNanos > times * p90Nanos;
    }
}
