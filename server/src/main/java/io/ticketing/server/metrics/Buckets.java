package io.ticketing.server.metrics;

import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/** Counts durations by their size. Used by one thread. */
final class Buckets {
    private final long[] boundsNanos;
    private final long[] counts;
    /** No long: with 100,000 keys held, its 292 years would be full in a day. */
    private double sumNanos;

    /** @param boundsMicros rising; what is longer than the last has a bucket of its own */
    Buckets(long... boundsMicros) {
        boundsNanos =
                Arrays.stream(boundsMicros).map(TimeUnit.MICROSECONDS::toNanos).toArray();
        counts = new long[boundsMicros.length + 1];
    }

    /** A duration in nanoseconds; one that is equal to a bound belongs below it. */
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
