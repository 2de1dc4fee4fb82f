package io.ticketing.app.operations.analysis.statistics.pattern;

import io.ticketing.app.operations.analysis.usage.KeyProfile;

/**
 * Suggests a lease for a pattern, from everything that is known about it rather than from one time window.
 *
 * @param longestKnownNanos the longest hold that was seen or is running, however it ended
 * @param longestWorkNanos the longest time until a holder's release that no outage has delayed
 * @param longestDeclaredNanos the longest hold that is declared to be normal for any of the keys, or 0
 */
public record LeaseRules(KeyProfile profile, long longestKnownNanos, long longestWorkNanos, long longestDeclaredNanos) {
    /** No shorter lease is suggested, because it must outlast a pause or a failover that has not been seen yet. */
    static final int MIN_SECONDS = 15;

    private static final int MAX_SECONDS = 65_535;
    private static final double SECOND = 1e9;

    /** Returns a lease in seconds that has a margin of 50 % over this much work. */
    public static int secondsFor(long workNanos) {
        double seconds = workNanos / SECOND;
        return Math.clamp(Math.max(Math.round(1.5 * seconds), (long) seconds + 2), 0, MAX_SECONDS);
    }

    private double longestSeconds() {
        return Math.max(longestKnownNanos, longestDeclaredNanos) / SECOND;
    }

    boolean isNeedlesslyLong(long leaseNanos) {
        return leaseNanos / SECOND > Math.max(2 * MIN_SECONDS, 20 * longestSeconds());
    }

    /** Returns a better lease in seconds, or 0 if no change is needed. */
    int suggestedSeconds(LeaseFit fit, long longestLeaseNanos) {
        return switch (fit) {
            // A hold that outlasted every lease without a release was prolonged by an outage.
            case TOO_SHORT, TIGHT ->
                Math.max(secondsFor(Math.max(longestWorkNanos, longestDeclaredNanos)), (int)
                        Math.ceil(Math.min(longestKnownNanos, longestLeaseNanos) / SECOND));
            case NEEDLESSLY_LONG -> Math.clamp(Math.round(5 * longestSeconds()), MIN_SECONDS, MAX_SECONDS);
            case UNKNOWN, FITS, LEFT_TO_EXPIRE -> 0;
        };
    }
}
