package io.ticketing.app.operations.analysis.statistics.pattern;

import io.ticketing.app.operations.analysis.ledger.Balance;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.analysis.usage.KeyProfile;
import io.ticketing.app.operations.state.keys.KeyPattern;

/**
 * The statistics of the keys that match one pattern, such as {@code user:*}, over a {@link TimeWindow}. Durations are
 * in nanoseconds, and 0 if there are no samples. Percentiles are within a sixteenth of the true value. Instances are
 * immutable.
 *
 * @param held the number of the keys that have a holder now
 * @param clients the number of clients that requested the keys, counted up to 1,000
 * @param waitP50 the median wait of all acquires that were granted or queued; an immediate grant counts as a wait of 0
 * @param releases the number of releases by holders, whether in time or late
 * @param holdP50 the median time from the grant to the holder's release, including releases after the end of the lease
 * @param longestKnownHold the longest hold that may have been work, also before the window
 * @param overdueHold the age of the oldest running hold that others want and that lasts far longer than usual
 * @param shortestLease the shortest lease that was requested
 * @param expiries the number of leases that ended before a release arrived
 * @param lateReleases the number of releases that arrived after the end of their lease
 * @param longestOverrun the longest time between the end of a lease and its late release
 * @param overlaps the number of late releases whose key had already been granted again
 * @param suggestedLeaseSeconds a better lease if {@code fit} is too short, tight or needlessly long, and otherwise 0
 * @param profile the use and the usual hold of most of the keys
 */
public record PatternSummary(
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
        long longestKnownHold,
        long overdueHold,
        long shortestLease,
        long longestLease,
        long expiries,
        long lateReleases,
        long longestOverrun,
        long overlaps,
        LeaseFit fit,
        int suggestedLeaseSeconds,
        KeyProfile profile,
        Balance balance) {}
