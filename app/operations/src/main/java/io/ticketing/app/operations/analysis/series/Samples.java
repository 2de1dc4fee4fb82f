package io.ticketing.app.operations.analysis.series;

import org.HdrHistogram.IntCountsHistogram;
import org.jspecify.annotations.Nullable;

/**
 * Collects durations, all in the same unit, to compute percentiles. Most instances get one sample or none, so the
 * histogram is allocated lazily.
 */
public final class Samples {
    /**
     * The histogram's precision in significant digits. With one digit, a bucket is within a sixteenth of its values.
     */
    private static final int DIGITS = 1;

    /** The largest recorded value, which is one week in microseconds. It bounds the size of the histogram. */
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

    /** Returns the value at this percentile, or 0 if there are no samples. */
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
