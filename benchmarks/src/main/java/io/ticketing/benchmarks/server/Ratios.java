package io.ticketing.benchmarks.server;

import java.util.ArrayList;
import java.util.List;

/** Collects the ratio of two throughputs in each round. */
final class Ratios {
    private final List<Double> ratios = new ArrayList<>();

    void add(double oursPerSecond, double otherPerSecond) {
        ratios.add(oursPerSecond / otherPerSecond);
    }

    /** Formats the median and the range. */
    @Override
    public String toString() {
        ratios.sort(Double::compare);
        return String.format("%.2f (%.2f to %.2f)", ratios.get(ratios.size() / 2), ratios.getFirst(), ratios.getLast());
    }
}
