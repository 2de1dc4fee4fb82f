package io.ticketing.server.metrics;

import io.ticketing.wire.v03.WireLimits;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/**
 * The histogram buckets for wait and hold times. Users' queries refer to the bounds, so a bound may be added but never
 * removed.
 */
final class LockDurations {
    private static final long[] SHORT_BOUNDS_MILLIS = {
        1, 2, 5, 10, 25, 50, 100, 250, 500, 750, 1_000, 1_500, 2_000, 2_500
    };
    /** Each bound is at most 1.5 times the previous one, which limits the error of an estimated percentile. */
    private static final long[] LONG_BOUNDS_SECONDS = {
        3, 4, 5, 7, 10, 15, 20, 30, 45, 60, 90, 120, 180, 240, 300, 450, 600, 900, 1_200, 1_800, 2_700, 3_600, 5_400,
        7_200, 10_800, 14_400, 21_600, 28_800, 43_200, 54_000
    };

    private LockDurations() {}

    /** Returns an empty histogram that covers one millisecond up to the longest lease that a client can request. */
    static DurationHistogram buckets() {
        LongStream seconds =
                LongStream.concat(LongStream.of(LONG_BOUNDS_SECONDS), LongStream.of(WireLimits.MAX_SECONDS));
        return new DurationHistogram(LongStream.concat(
                        LongStream.of(SHORT_BOUNDS_MILLIS).map(TimeUnit.MILLISECONDS::toMicros),
                        seconds.map(TimeUnit.SECONDS::toMicros))
                .toArray());
    }
}
