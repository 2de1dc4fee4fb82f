package io.ticketing.app.insight.series;

import org.HdrHistogram.IntCountsHistogram;
import org.jspecify.annotations.Nullable;

/** Durations in one unit. Most slots see one or none, so a histogram is made for the second only. */
public final class Samples {
    /** Buckets are within a sixteenth of their values. */
    private static final int DIGITS = 1;

    /** A week in microseconds; it bounds the histogram. */
    private static final long MAX = 7L * 24 * 3_600 * 1_000_000;

    private long only = -1;
    private @Nullable IntCountsHistogram all;

    public void add(long duration) {
        if (only < 0 && all == null) {
            only = Math.clamp(duration, 0, MAX);
        } else {
            histogram().recordValue(Math.clamp(duration, 0, MAX));
        }
    }

    public void add(Samples other) {
        if (other.all != null) {
            histogram().add(other.all);
        } else if (other.only >= 0) {
            add(other.only);
        }
    }

    public long count() {
        return all != null ? all.getTotalCount() : (only < 0 ? 0 : 1);
    }

    /** 0 without samples. */
    public long percentile(double percent) {
        return count() == 0 ? 0 : histogram().getValueAtPercentile(percent);
    }

    private IntCountsHistogram histogram() {
        if (all == null) {
            all = new IntCountsHistogram(DIGITS);
            if (only >= 0) {
                all.recordValue(only);
            }
        }
        return all;
    }
}
