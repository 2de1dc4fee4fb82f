package io.ticketing.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DurationHistogramTest {
    @Test
    void aDurationFallsBelowItsBoundAndALongOneIntoTheLastBucket() {
        DurationHistogram histogram = new DurationHistogram(1, 1_000);
        histogram.add(0);
        histogram.add(1_000);
        histogram.add(1_001);
        histogram.add(5_000_000_000L);

        var copy = histogram.snapshot();
        assertThat(copy.getClassicBuckets().stream().map(bucket -> bucket.getCount()))
                .containsExactly(2L, 1L, 1L);
        assertThat(copy.getClassicBuckets().stream().map(bucket -> bucket.getUpperBound()))
                .containsExactly(1e-6, 1e-3, Double.POSITIVE_INFINITY);
        assertThat(copy.getSum()).isEqualTo(5.000002001);
    }

    @Test
    void theSumDoesNotOverflowAfterCenturies() {
        DurationHistogram histogram = new DurationHistogram(1);
        histogram.add(Long.MAX_VALUE);
        histogram.add(Long.MAX_VALUE);

        assertThat(histogram.snapshot().getSum()).isGreaterThan(1.8e10);
    }
}
