package io.ticketing.app.insight.pattern;

import io.ticketing.app.insight.series.Samples;
import java.util.Optional;

/**
 * How long keys are usually held, in nanoseconds.
 *
 * @param longNanos nine of ten holds were no longer than this
 */
public record UsualHold(long medianNanos, long longNanos) {
    private static final long NANOS_PER_MICRO = 1_000;

    /** Returns the usual hold among these holds in microseconds, if there are any. */
    public static Optional<UsualHold> of(Samples holdMicros) {
        return holdMicros.count() == 0
                ? Optional.empty()
                : Optional.of(new UsualHold(
                        holdMicros.percentile(50) * NANOS_PER_MICRO, holdMicros.percentile(90) * NANOS_PER_MICRO));
    }

    /** Returns whether a hold of this length is more than so many times a long one. */
    public boolean isExceeded(int times, long heldNanos) {
        return heldNanos > times * longNanos;
    }
}
