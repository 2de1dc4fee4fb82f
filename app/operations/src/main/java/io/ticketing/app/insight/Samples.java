package io.ticketing.app.insight;

import org.HdrHistogram.IntCountsHistogram;
import org.jspecify.annotations.Nullable;

/** Durations of one slot. Most slots see one or none, so a histogram is made for the second only. */
final class Samples {
    /** Buckets are within a sixteenth of their values. */
    private static final int DIGITS = 1;

    private static final long NANOS_PER_MICRO = 1_000L;
    private static final long MAX_MICROS = 7L * 24 * 3_600 * 1_000_000;

    private long firstMicros = -1;
    private @Nullable IntCountsHistogram rest;

    static IntCountsHistogram histogram() {
        return new IntCountsHistogram(DIGITS);
    }

    void add(long nanos) {
        long micros = Math.clamp(nanos / NANOS_PER_MICRO, 0, MAX_MICROS);
        if (firstMicros < 0) {
            firstMicros = micros;
            return;
        }
        if (rest == null) {
            rest = histogram();
        }
        rest.recordValue(micros);
    }

    void addTo(IntCountsHistogram sum) {
        if (firstMicros >= 0) {
            sum.recordValue(firstMicros);
        }
        if (rest != null) {
            sum.add(rest);
        }
    }
}
