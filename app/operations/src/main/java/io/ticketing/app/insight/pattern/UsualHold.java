package io.ticketing.app.insight.pattern;

import io.ticketing.app.insight.series.Samples;
import java.util.Optional;

/**
 * The typical time for which keys are held, in nanoseconds.
 *
 * @param longNanos the 90th percentile of the hold times
 */
public record UsualHold(long medianNanos, long longNanos) {
    private static final long NANOS_PER_MICRO = 1_000;

    /** Computes the typical hold time from samples in microseconds. Returns empty if there are no samples. */
    public static Optional<UsualHold> of(Samples holdMicros) {
        return holdMicros.count() == 0
                ? Optional.empty()
                : Optional.of(new UsualHold(
                        holdMicros.percentile(50) * NANOS_PER_MICRO, holdMicros.percentile(90) * NANOS_PER_MICRO));
    }

    /** Returns whether a hold of this duration is more than {@code times} times the 90th percentile. */
    public boolean isExceeded(int times, long heldNanos) {
        return heldNanos > times * longNanos;
    }
}
