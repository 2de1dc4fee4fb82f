package io.ticketing.app.insight.pattern;

/**
 * The statistics of one pattern over a {@link TimeWindow}. Durations are nanoseconds and 0 where nothing was counted. Percentiles are within
 * a sixteenth of the true value. Immutable.
 *
 * @param held how many of its keys have a holder now
 * @param clients how many clients asked for its keys, counted up to 1,000
 * @param waitP50 of all acquires that were granted or had waited; a grant at once counts as a wait of 0
 * @param releases how many holders released, in time or too late
 * @param holdP50 from the grant to the holder's release, also if that came after the end of the lease
 * @param shortestLease of the leases that were asked for
 * @param expiries leases that ended before a release came
 * @param lateReleases releases that came after the end of their lease
 * @param longestOverrun how long after the end of its lease the latest of them came
 * @param overlaps late releases before which the key had been granted again
 * @param suggestedLeaseSeconds a better lease if {@code fit} is too short, tight or needlessly long; otherwise 0
 */
public record PatternFigures(
        KeyPattern pattern,
        int held,
        int clients,
        long grants,
        double grantsPerSecond,
        long waitP50,
        long waitP99,
        long releases,
        long holdP50,
        long holdP99,
        long longestHold,
        long shortestLease,
        long longestLease,
        long expiries,
        long lateReleases,
        long longestOverrun,
        long overlaps,
        LeaseFit fit,
        int suggestedLeaseSeconds) {}
