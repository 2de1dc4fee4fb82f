package io.ticketing.benchmarks.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class EstimateTest {
    private final Estimate ofAHundred =
            Estimate.of(IntStream.range(0, 100).mapToDouble(i -> 100 - i).toArray());

    @Test
    void theIntervalHasTheRanksOfTheSignTest() {
        assertThat(ofAHundred).isEqualTo(new Estimate(50.5, 40, 61));
        assertThat(Estimate.of(1, 2, 3, 4, 5, 6, 7, 8, 900)).isEqualTo(new Estimate(5, 2, 8));
    }

    @Test
    void aGoalWithinTheIntervalIsUndecided() {
        assertThat(Stream.of(39, 45, 62).map(ofAHundred::verdictIfAbove))
                .containsExactly("yes", "undecided; run more rounds", "no");
    }
}
