package io.ticketing.app.operations.analysis.statistics.pattern;

import io.ticketing.app.operations.analysis.account.Balance;
import io.ticketing.app.operations.analysis.locks.LateRelease;
import io.ticketing.app.operations.analysis.series.Samples;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.app.operations.state.keys.KeyPattern;

/**
 * The counters for the keys that match one pattern, such as {@code user:*}, in one interval of a sliding window or
 * summed over several intervals.
 */
final class PatternCounts {
    /** A hold that uses at least this share of its lease is too close to expiring. */
    static final double TIGHT_SHARE = 0.8;

    private static final long NANOS_PER_MICRO = 1_000;
    private static final int ENOUGH_RELEASES = 3;
    private static final int ENOUGH_TO_SHORTEN = 20;

    private final Samples waitMicros = new Samples();
    private final Samples holdMicros = new Samples();
    private long grants;
    private long expiries;
    private long lateReleases;
    private long refusedReleases;
    private long overlaps;
    private long tightHolds;
    private long longestHoldNanos;
    private long longestOverrunNanos;
    private long shortestLeaseNanos = Long.MAX_VALUE;
    private long longestLeaseNanos;

    void granted(long leaseNanos) {
        grants++;
        leased(leaseNanos);
    }

    void leased(long leaseNanos) {
        if (leaseNanos > 0) {
            shortestLeaseNanos = Math.min(shortestLeaseNanos, leaseNanos);
            longestLeaseNanos = Math.max(longestLeaseNanos, leaseNanos);
        }
    }

    void waited(long nanos) {
        waitMicros.add(nanos / NANOS_PER_MICRO);
    }

    void released(long heldNanos, long leaseNanos) {
        holdMicros.add(heldNanos / NANOS_PER_MICRO);
        longestHoldNanos = Math.max(longestHoldNanos, heldNanos);
        tightHolds += leaseNanos > 0 && heldNanos >= TIGHT_SHARE * leaseNanos ? 1 : 0;
        leased(leaseNanos);
    }

    void expired(long leaseNanos) {
        expiries++;
        leased(leaseNanos);
    }

    /** Counts a late release. If the server accepted the release, it has already been counted by {@link #released}. */
    void releasedLate(LateRelease release) {
        if (release.wasRefused()) {
            refusedReleases++;
            released(release.workedNanos(), release.leaseNanos());
        }
        lateReleases++;
        overlaps += release.wasTakenOver() ? 1 : 0;
        longestOverrunNanos = Math.max(longestOverrunNanos, release.workedNanos() - release.leaseNanos());
    }

    void add(PatternCounts other) {
        waitMicros.add(other.waitMicros);
        holdMicros.add(other.holdMicros);
        grants += other.grants;
        expiries += other.expiries;
        lateReleases += other.lateReleases;
        refusedReleases += other.refusedReleases;
        overlaps += other.overlaps;
        tightHolds += other.tightHolds;
        longestHoldNanos = Math.max(longestHoldNanos, other.longestHoldNanos);
        longestOverrunNanos = Math.max(longestOverrunNanos, other.longestOverrunNanos);
        shortestLeaseNanos = Math.min(shortestLeaseNanos, other.shortestLeaseNanos);
        longestLeaseNanos = Math.max(longestLeaseNanos, other.longestLeaseNanos);
    }

    private boolean isLeftToExpire() {
        return expiries - refusedReleases > 3 * holdMicros.count();
    }

    PatternSummary summary(
            KeyPattern pattern, int held, int clients, double seconds, LeaseRules rules, Balance balance) {
        LeaseFit fit = fit(rules);
        return new PatternSummary(
                pattern,
                held,
                clients,
                grants,
                grants / seconds,
                waitMicros.percentile(50) * NANOS_PER_MICRO,
                waitMicros.percentile(99) * NANOS_PER_MICRO,
                holdMicros.count(),
                Math.min(longestHoldNanos, holdMicros.percentile(50) * NANOS_PER_MICRO),
                Math.min(longestHoldNanos, holdMicros.percentile(99) * NANOS_PER_MICRO),
                longestHoldNanos,
                Math.min(shortestLeaseNanos, longestLeaseNanos),
                longestLeaseNanos,
                expiries,
                lateReleases,
                longestOverrunNanos,
                overlaps,
                fit,
                rules.suggestedSeconds(fit, longestLeaseNanos),
                rules.profile(),
                balance);
    }

    private LeaseFit fit(LeaseRules rules) {
        if (lateReleases > 0) {
            return LeaseFit.TOO_SHORT;
        }
        if (isLeftToExpire() || rules.profile().is(KeyUse.MARKER)) {
            return LeaseFit.LEFT_TO_EXPIRE;
        }
        if (holdMicros.count() < ENOUGH_RELEASES || longestLeaseNanos == 0) {
            return LeaseFit.UNKNOWN;
        }
        if (rules.profile().is(KeyUse.LEADER)) {
            return LeaseFit.FITS;
        }
        if (tightHolds > 0) {
            return LeaseFit.TIGHT;
        }
        boolean isLong = rules.isNeedlesslyLong(shortestLeaseNanos);
        return isLong && holdMicros.count() >= ENOUGH_TO_SHORTEN ? LeaseFit.NEEDLESSLY_LONG : LeaseFit.FITS;
    }
}
