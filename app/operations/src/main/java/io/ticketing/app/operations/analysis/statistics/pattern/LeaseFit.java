package io.ticketing.app.operations.analysis.statistics.pattern;

/** How well the lease that clients request matches the time for which they hold their keys. */
public enum LeaseFit {
    /** Too few holds have ended for a judgement. */
    UNKNOWN,
    /** A holder released after its lease had ended. */
    TOO_SHORT,
    /** The longest holds use at least 80 % of their lease. */
    TIGHT,
    /** A running hold that others want lasts far longer than usual, so the released holds say nothing about it. */
    OVERDUE,
    /** The lease has enough margin and is not needlessly long. */
    FITS,
    /**
     * The lease is longer than both 30 s and 20 times the longest hold, so a crashed holder blocks its key for longer
     * than necessary.
     */
    NEEDLESSLY_LONG,
    /** The lease would be needlessly long, but for a hold far beyond the usual. Traffic cannot tell whether that was work or a hang. */
    RARELY_NEEDED,
    /** Most holds expire and are never released, so the duration of the work cannot be measured. */
    LEFT_TO_EXPIRE
}
