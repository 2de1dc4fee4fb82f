package io.ticketing.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BucketsTest {
    @Test
    void aDurationFallsBelowItsBoundAndALongOneIntoTheLastBucket() {
        Buckets buckets = new Buckets(1, 1_000);
        buckets.add(0);
        buckets.add(1_000);
        buckets.add(1_001);
        buckets.add(5_000_000_000L);

        var copy = buckets.snapshot();
        assertThat(copy.getClassicBuckets().stream().map(bucket -> bucket.getCount()))
                .containsExactly(2L, 1L, 1L);
        assertThat(copy.getClassicBuckets().stream().map(bucket -> bucket.getUpperBound()))
                .containsExactly(1e-6, 1e-3, Double.POSITIVE_INFINITY);
        assertThat(copy.getSum()).isEqualTo(5.000002001);
    }

    @Test
    void theSumOfCenturiesGoesOnRising() {
        Buckets buckets = new Buckets(1);
        buckets.add(Long.MAX_VALUE);
        buckets.add(Long.MAX_VALUE);

        assertThat(buckets.snapshot().getSum()).isGreaterThan(1.8e10);
    }
}
