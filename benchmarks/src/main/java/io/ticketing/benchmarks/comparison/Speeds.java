package io.ticketing.benchmarks.comparison;

import io.ticketing.benchmarks.Spread;
import java.util.List;

/**
 * The throughput of one of the compared services in consecutive rounds of a benchmark.
 *
 * @param name the name of the service
 * @param opsPerSecond the throughput of each round, oldest first
 */
record Speeds(String name, List<Double> opsPerSecond) {
    int rounds() {
        return opsPerSecond.size();
    }

    /** Returns the median of {@code count} rounds, starting at the index {@code from}. */
    double median(int from, int count) {
        return median(opsPerSecond.subList(from, from + count));
    }

    static double median(List<Double> values) {
        return Spread.of(values).median();
    }
}
