package io.ticketing.server.metrics;

import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/** A histogram of durations. This class is not thread-safe. */
final class DurationHistogram {
    private final long[] boundsNanos;
    private final long[] counts;
    /** The sum is a double because a long overflows at 292 years, which 100,000 held keys would reach in a day. */
    private double sumNanos;

    /**
     * Creates an empty histogram.
     *
     * @param boundsMicros the upper bounds in ascending order; an extra bucket counts longer durations
     */
    DurationHistogram(long... boundsMicros) {
        boundsNanos =
                Arrays.stream(boundsMicros).map(TimeUnit.MICROSECONDS::toNanos).toArray();
        counts = new long[boundsMicros.length + 1];
    }

    /** Records a duration. Upper bounds are inclusive. */
    void add(long nanos) {
        int bucket = 0;
        while (bucket < boundsNanos.length && nanos > boundsNanos[bucket]) {
            bucket++;
        }
        counts[bucket]++;
        sumNanos += nanos;
    }

    HistogramDataPointSnapshot snapshot() {
        double[] upper = new double[counts.length];
        for (int i = 0; i < boundsNanos.length; i++) {
            upper[i] = seconds((double) boundsNanos[i]);
        }
        upper[boundsNanos.length] = Double.POSITIVE_INFINITY;
        return HistogramDataPointSnapshot.builder()
                .classicHistogramBuckets(ClassicHistogramBuckets.of(upper, counts.clone()))
                .sum(seconds(sumNanos))
                .build();
    }

    private static double seconds(double nanos) {
        return nanos / 1e9;
    }
}
