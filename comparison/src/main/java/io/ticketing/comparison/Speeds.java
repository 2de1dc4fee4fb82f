package io.ticketing.comparison;

import java.util.List;

/**
 * How fast one side was in consecutive rounds.
 *
 * @param name of the side
 * @param opsPerSecond for each round, oldest first
 */
record Speeds(String name, List<Double> opsPerSecond) {
    int rounds() {
        return opsPerSecond.size();
    }

    /** The median of {@code count} rounds, of which the first has the index {@code from}. */
    double median(int from, int count) {
        return median(opsPerSecond.subList(from, from + count));
    }

    static double median(List<Double> values) {
        List<Double> sorted = values.stream().sorted().toList();
        return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
    }
}
