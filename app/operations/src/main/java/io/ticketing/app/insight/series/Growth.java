package io.ticketing.app.insight.series;

/** Where the length of a queue is going. */
public enum Growth {
    GROWING,
    STEADY,
    SHRINKING;

    /** How far back a queue is compared. */
    public static final long OVER_NANOS = 30_000_000_000L;

    /** From one average number of waiters to a later one. Less than a waiter, or than 2 %, is coming and going. */
    public static Growth of(double earlier, double later) {
        if (Math.abs(later - earlier) < Math.max(1, earlier / 50)) {
            return STEADY;
        }
        return later > earlier ? GROWING : SHRINKING;
    }
}
