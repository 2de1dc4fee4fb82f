package io.ticketing.app.operations.analysis.statistics.contention;

import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.Key;
import java.util.List;

/**
 * The contention statistics of one key over one time window. Durations are in
 * nanoseconds, and percentiles are within a sixteenth of the true value. Instances are immutable.
 *
 * @param pattern the pattern under which the key is counted
 * @param waiting the server's count of the current waiters
 * @param longestSinceNanos when the oldest waiter began to wait, from the local monotonic clock; meaningless if there
 *     are no waiters
 * @param waits the number of waits that ended, whether by a grant, a timeout or a lost connection
 * @param waitP50 the median wait of all requests, with 0 for an immediate grant and without standbys; this and the other percentiles are 0 if there are no samples
 * @param waitP99 the 99th percentile of those waits
 * @param holds the number of holds that were released
 * @param holdP50 the median of those holds
 * @param holdP99 the 99th percentile of those holds
 * @param timeouts the number of T (timeout) replies
 * @param busy the number of B (busy) replies
 * @param expiries the number of holds that ended without a release
 * @param handovers the number of grants that went to a waiter
 * @param seconds the length of the period that was counted
 * @param trend the peak number of waiters in each twelfth of the window, oldest first; intervals before the first
 *     observed event are omitted
 */
public record ContentionStatistics(
        Key key,
        KeyPattern pattern,
        int waiting,
        long longestSinceNanos,
        long waits,
        long waitP50,
        long waitP99,
        long holds,
        long holdP50,
        long holdP99,
        long timeouts,
        long busy,
        long expiries,
        long handovers,
        double seconds,
        List<Integer> trend) {
    /** Returns whether there are waiters now, or there was any wait, refusal, expiry or handover in the time window. */
    public boolean isContended() {
        return waiting + waits + timeouts + busy + expiries + handovers > 0;
    }

    /** Converts a count for this window to a rate per second. */
    public double perSecond(long count) {
        return count / seconds;
    }
}
