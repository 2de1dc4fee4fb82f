package io.ticketing.app.bench;

import java.util.Locale;
import java.util.stream.DoubleStream;

/** A median with its 95 % confidence interval. By ranks, so that a round which the machine disturbed counts no more than another. */
record Estimate(double median, double low, double high) {
    /** Of six values or more. */
    static Estimate of(double... values) {
        double[] sorted = DoubleStream.of(values).sorted().toArray();
        int count = sorted.length;
        // How many values lie below the true median is binomial, with a standard deviation of half the root of their
        // number.
        int outside = Math.max(0, (int) ((count - 1 - 1.96 * Math.sqrt(count)) / 2));
        return new Estimate(
                (sorted[(count - 1) / 2] + sorted[count / 2]) / 2, sorted[outside], sorted[count - 1 - outside]);
    }

    /** Whether the true value is above this one, in words. */
    String verdictOnAbove(double goal) {
        if (low > goal) {
            return "yes";
        }
        return high < goal ? "no" : "undecided; run more rounds";
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%.2f (%.2f–%.2f)", median, low, high);
    }
}
