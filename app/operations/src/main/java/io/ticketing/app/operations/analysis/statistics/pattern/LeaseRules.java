package io.ticketing.app.operations.analysis.statistics.pattern;

import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.Tally;
import io.ticketing.app.operations.analysis.usage.KeyProfile;
import io.ticketing.app.operations.analysis.usage.TypicalHold;
import io.ticketing.app.operations.settings.names.KeyUse;

/**
 * Suggests a lease for a pattern, from everything that is known about it rather than from one time window.
 *
 * @param longestKnownNanos the longest hold that may have been work, ended or running
 * @param longestWorkNanos the longest time until a holder's release that no outage has delayed
 * @param longestDeclaredNanos the longest hold that is declared to be normal for any of the keys, or 0
 */
public record LeaseRules(KeyProfile profile, long longestKnownNanos, long longestWorkNanos, long longestDeclaredNanos) {
    /** No shorter lease is suggested, because it must outlast a pause or a failover that has not been seen yet. */
    static final int MIN_SECONDS = 15;

    private static final int MAX_SECONDS = 65_535;
    private static final int ENOUGH_RELEASES = 3;
    private static final int ENOUGH_TO_SHORTEN = 20;
    private static final int EXPIRIES_PER_RELEASE = 3;
    private static final double SECOND = 1e9;

    /** Returns a lease in seconds that has a margin of 50 % over this much work. */
    public static int secondsFor(long workNanos) {
        double seconds = workNanos / SECOND;
        return Math.clamp(Math.max(Math.round(1.5 * seconds), (long) seconds + 2), 0, MAX_SECONDS);
    }

    /** Judges the leases by the sums of one window. No lease is called long enough while a running hold is overdue. */
    LeaseFit fit(Tally sums, boolean isHoldOverdue) {
        LeaseFit ofEnded = fitOfEndedHolds(sums);
        return switch (ofEnded) {
            case UNKNOWN, FITS, NEEDLESSLY_LONG, RARELY_NEEDED -> isHoldOverdue ? LeaseFit.OVERDUE : ofEnded;
            case TOO_SHORT, TIGHT, OVERDUE, LEFT_TO_EXPIRE -> ofEnded;
        };
    }

    private LeaseFit fitOfEndedHolds(Tally sums) {
        long releases = sums.get(Item.RELEASES);
        if (sums.get(Item.LATE_RELEASES) > 0) {
            return LeaseFit.TOO_SHORT;
        }
        if (sums.get(Item.EXPIRIES) > EXPIRIES_PER_RELEASE * releases || profile.is(KeyUse.MARKER)) {
            return LeaseFit.LEFT_TO_EXPIRE;
        }
        if (releases < ENOUGH_RELEASES || sums.get(Item.LONGEST_LEASE_NANOS) == 0) {
            return LeaseFit.UNKNOWN;
        }
        if (profile.is(KeyUse.LEADER)) {
            return LeaseFit.FITS;
        }
        if (sums.get(Item.TIGHT_RELEASES) > 0) {
            return LeaseFit.TIGHT;
        }
        long leaseNanos = sums.get(Item.SHORTEST_LEASE_NANOS);
        long usualNanos = profile.typicalHold().map(TypicalHold::p90Nanos).orElse(longestKnownNanos);
        if (releases < ENOUGH_TO_SHORTEN || !isFarBeyond(usualNanos, leaseNanos)) {
            return LeaseFit.FITS;
        }
        return isFarBeyond(longestKnownNanos, leaseNanos) ? LeaseFit.NEEDLESSLY_LONG : LeaseFit.RARELY_NEEDED;
    }

    private boolean isFarBeyond(long heldNanos, long leaseNanos) {
        return leaseNanos / SECOND > Math.max(2 * MIN_SECONDS, 20 * neededSeconds(heldNanos));
    }

    private double neededSeconds(long heldNanos) {
        return Math.max(heldNanos, longestDeclaredNanos) / SECOND;
    }

    /** Returns a better lease in seconds, or 0 if no change is needed. */
    int suggestedSeconds(LeaseFit fit, long longestLeaseNanos) {
        return switch (fit) {
            // A hold that outlasted every lease without a release was prolonged by an outage.
            case TOO_SHORT, TIGHT ->
                Math.max(secondsFor(Math.max(longestWorkNanos, longestDeclaredNanos)), (int)
                        Math.ceil(Math.min(longestKnownNanos, longestLeaseNanos) / SECOND));
            case NEEDLESSLY_LONG ->
                Math.clamp(Math.round(5 * neededSeconds(longestKnownNanos)), MIN_SECONDS, MAX_SECONDS);
            case UNKNOWN, OVERDUE, FITS, RARELY_NEEDED, LEFT_TO_EXPIRE -> 0;
        };
    }
}
