package io.ticketing.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SpreadTest {
    @Test
    void theMedianOfAnEvenNumberOfValuesLiesBetweenTheMiddleOnes() {
        assertThat(Spread.of(List.of(9.0, 1.0, 2.0, 4.0)).format("%.1f")).isEqualTo("3.0 (1.0 to 9.0)");
    }

    @Test
    void oneValueIsItsOwnRange() {
        assertThat(Spread.of(List.of(2.0))).isEqualTo(new Spread(2, 2, 2));
    }
}
