package io.ticketing.benchmarks.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ColdStartsTest {
    @Test
    void everyFirstRoundIsComparedWithTheOneSteadyThroughput() {
        List<String> output = List.of("first 500.0", "first 3000.0", "a round", "first 1000.0", "steady 10000.0");
        assertThat(ColdStarts.report(output).lines())
                .contains("first round to steady throughput: 0.100 (0.050 to 0.300)");
    }
}
