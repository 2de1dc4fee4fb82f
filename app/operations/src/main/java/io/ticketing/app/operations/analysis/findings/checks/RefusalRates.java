package io.ticketing.app.operations.analysis.findings.checks;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Remembers how often connections were refused in the last ten minutes. Times are from the local monotonic clock. This class
 * is not thread-safe.
 */
final class RefusalRates {
    /** A rolling deployment that takes this long still doubles the rate. A longer time would let more old refusals pass for new. */
    private static final long KEPT_NANOS = 600 * Check.SECOND;

    /** The running total, at most once a second. */
    private final NavigableMap<Long, Long> totals = new TreeMap<>();

    private long total;

    /**
     * Call this in each round, also if nothing was refused.
     *
     * @param judgedNanos when the refusals began that are being judged, or else now. The ten minutes before it are kept
     */
    void add(long count, long judgedNanos, long nowNanos) {
        total += count;
        if (totals.isEmpty() || nowNanos - totals.lastKey() >= Check.SECOND) {
            totals.put(nowNanos, total);
            totals.headMap(judgedNanos - KEPT_NANOS).clear();
        }
    }

    /** Returns the refusals per nanosecond since an instant, as far back as they are known. The next one may be just due, so it counts too. */
    double since(long fromNanos, long nowNanos) {
        Map.Entry<Long, Long> first = totals.ceilingEntry(fromNanos);
        return first == null ? 0 : (total - first.getValue() + 1.0) / Math.max(Check.SECOND, nowNanos - first.getKey());
    }

    /** Returns the most refusals within any period of this length, as far as it lies before an instant. */
    long mostWithin(long lengthNanos, long untilNanos) {
        long most = 0;
        for (Map.Entry<Long, Long> end : totals.headMap(untilNanos).entrySet()) {
            long atStart = totals.ceilingEntry(end.getKey() - lengthNanos).getValue();
            most = Math.max(most, end.getValue() - atStart);
        }
        return most;
    }

    void forgetBefore(long nanos) {
        totals.headMap(nanos).clear();
    }
}
