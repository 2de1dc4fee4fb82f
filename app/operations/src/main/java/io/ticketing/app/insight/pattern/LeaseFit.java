package io.ticketing.app.insight.pattern;

/** How the lease that clients ask for compares with the time for which they hold their keys. */
public enum LeaseFit {
    /** Too few holds have ended to tell. */
    UNKNOWN,
    /** A holder released after its lease had ended. */
    TOO_SHORT,
    /** The longest holds use at least 80 % of their lease. */
    TIGHT,
    /** The lease leaves room, and is not needlessly long. */
    FITS,
    /** The lease is over 30 s and 20 times the longest hold, so a crashed holder blocks its key for longer than it must. */
    NEEDLESSLY_LONG,
    /** Most holds end by expiry and are never released, so their work cannot be measured. */
    LEFT_TO_EXPIRE
}
