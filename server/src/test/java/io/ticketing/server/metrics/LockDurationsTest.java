package io.ticketing.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.snapshots.ClassicHistogramBucket;
import java.util.List;
import org.junit.jupiter.api.Test;

class LockDurationsTest {
    private final List<Double> bounds = LockDurations.buckets().snapshot().getClassicBuckets().stream()
            .map(ClassicHistogramBucket::getUpperBound)
            .filter(Double::isFinite)
            .toList();

    @Test
    void releasedBoundsStay() {
        assertThat(bounds).contains(0.001, 0.01, 0.1, 0.5, 1.0, 5.0, 30.0, 120.0, 600.0);
    }

    @Test
    void fromHalfASecondToTheLongestLeaseNoBucketIsWiderThanHalfItsLowerBound() {
        assertThat(bounds).endsWith(65_535.0);
        for (int i = bounds.indexOf(0.5) + 1; i < bounds.size(); i++) {
            assertThat(bounds.get(i)).isLessThanOrEqualTo(1.5 * bounds.get(i - 1));
        }
    }
}
