package io.ticketing.benchmarks.comparison;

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
        List<Double> sorted = values.stream().sorted().toList();
        return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
    }
}
