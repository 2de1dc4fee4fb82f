package io.ticketing.app.drills.results;

import java.util.List;
import java.util.OptionalLong;

/** The minimum, median and maximum of one measurement over several runs. */
public record Median(double lowest, double middle, double highest) {
    /** Summarizes at least one value. Infinity means "never" and sorts last. */
    public static Median of(List<Double> values) {
        double[] sorted = values.stream().mapToDouble(each -> each).sorted().toArray();
        int half = sorted.length / 2;
        double middle = sorted.length % 2 == 1 ? sorted[half] : (sorted[half - 1] + sorted[half]) / 2;
        return new Median(sorted[0], middle, sorted[sorted.length - 1]);
    }

    /** Returns the value, or positive infinity for "never". */
    public static double orNever(OptionalLong value) {
        return value.isPresent() ? value.getAsLong() : Double.POSITIVE_INFINITY;
    }
}
