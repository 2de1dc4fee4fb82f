package io.ticketing.benchmarks.server;

import java.util.Locale;
import java.util.stream.DoubleStream;

/**
 * A median with its 95 % confidence interval. Both are computed from ranks, so an outlier has no more weight than any
 * other round.
 */
record Estimate(double median, double low, double high) {
    /** Computes the estimate. The interval is valid for six or more values. */
    static Estimate of(double... values) {
        double[] sorted = DoubleStream.of(values).sorted().toArray();
        int count = sorted.length;
        // The number of values below the true median is binomially distributed, with a standard deviation of
        // sqrt(count) / 2.
        int outside = Math.max(0, (int) ((count - 1 - 1.96 * Math.sqrt(count)) / 2));
        return new Estimate(
                (sorted[(count - 1) / 2] + sorted[count / 2]) / 2, sorted[outside], sorted[count - 1 - outside]);
    }

    /**
     * Returns "yes" if the whole interval is above the goal, "no" if it is below, and otherwise asks for more rounds.
     */
    String verdictIfAbove(double goal) {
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
