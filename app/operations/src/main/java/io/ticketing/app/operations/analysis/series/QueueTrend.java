package io.ticketing.app.operations.analysis.series;

/** The trend of a queue's length. */
public enum QueueTrend {
    GROWING,
    STEADY,
    SHRINKING;

    /** How far back the queue length is compared. */
    public static final long OVER_NANOS = 30_000_000_000L;

    /**
     * Returns the trend from an earlier average number of waiters to a later one. A change of less than one waiter, or
     * of less than 2 %, counts as steady.
     */
    public static QueueTrend of(double earlier, double later) {
        if (Math.abs(later - earlier) < Math.max(1, earlier / 50)) {
            return STEADY;
        }
        return later > earlier ? GROWING : SHRINKING;
    }
}
