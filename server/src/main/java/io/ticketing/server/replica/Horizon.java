package io.ticketing.server.replica;

/**
 * The limits of the grants that clients may have received although the log lacks them. See
 * {@code docs/adr/0045-short-leases-are-answered-before-the-disk.md}.
 *
 * @param leaseNanos the longest that such a grant can still last, or 0 if all of them have ended
 * @param highestToken the highest unsigned fencing token that such a grant can have
 */
public record Horizon(long leaseNanos, long highestToken) {
    /** The horizon of a log that has every grant, as a cluster's always does. */
    public static final Horizon NONE = new Horizon(0, 0);
}
