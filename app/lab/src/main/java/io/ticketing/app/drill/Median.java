package io.ticketing.app.drill;

import java.util.List;
import java.util.OptionalLong;

/** What several runs came to in one figure each. Pure. */
record Median(double lowest, double middle, double highest) {
    /** Of at least one; "never" is longer than any time. */
    static Median of(List<Double> values) {
        double[] sorted = values.stream().mapToDouble(each -> each).sorted().toArray();
        int half = sorted.length / 2;
        double middle = sorted.length % 2 == 1 ? sorted[half] : (sorted[half - 1] + sorted[half]) / 2;
        return new Median(sorted[0], middle, sorted[sorted.length - 1]);
    }

    /** As a number to sort; never comes last. */
    static double orNever(OptionalLong value) {
        return value.isPresent() ? value.getAsLong() : Double.POSITIVE_INFINITY;
    }
}
