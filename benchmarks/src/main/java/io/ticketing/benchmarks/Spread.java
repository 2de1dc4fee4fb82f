package io.ticketing.benchmarks;

import java.util.List;
import java.util.Locale;

/** The median and the range of some measurements. */
public record Spread(double median, double lowest, double highest) {
    /** Summarizes at least one value. */
    public static Spread of(List<Double> values) {
        List<Double> sorted = values.stream().sorted().toList();
        double median = (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
        return new Spread(median, sorted.getFirst(), sorted.getLast());
    }

    /** Formats the median and the range, each number with a pattern such as {@code %.2f}. */
    public String format(String number) {
        return String.format(Locale.ROOT, number + " (" + number + " to " + number + ")", median, lowest, highest);
    }
}
