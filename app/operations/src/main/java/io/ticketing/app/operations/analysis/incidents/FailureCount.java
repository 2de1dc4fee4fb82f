package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.analysis.account.PatternAccount;
import io.ticketing.app.operations.analysis.ledger.Bar;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Counts the failed requests of an incident's patterns over its whole life, which may be longer than a ledger's hour. Times
 * are from the local monotonic clock. This class is not thread-safe.
 */
final class FailureCount {
    /** The harm is dated by slices, so its last failures may come a little later. */
    private static final long TAIL_NANOS = 2 * Bar.SLICE_NANOS;

    private final Map<PatternAccount, Long> totals = new HashMap<>();
    private long countedNanos;
    private long failed;

    /** The failures since the harm was last seen. They are the usual ones, unless it comes back. */
    private long doubtful;

    FailureCount(long sinceNanos) {
        countedNanos = sinceNanos;
    }

    /** Goes on from the count that a monitor had at this instant. */
    void resume(long count, long atNanos) {
        failed = count;
        doubtful = 0;
        countedNanos = atNanos;
        totals.clear();
    }

    void count(Set<PatternAccount> members, long lastHarmNanos, long nowNanos) {
        totals.keySet().retainAll(members);
        for (PatternAccount pattern : members) {
            long total = pattern.ledger().total().harmfulFailures();
            Long before = totals.put(pattern, total);
            doubtful += before == null
                    ? pattern.ledger().since(countedNanos, nowNanos).harmfulFailures()
                    : total - before;
        }
        countedNanos = members.isEmpty() ? countedNanos : nowNanos;
        if (nowNanos - lastHarmNanos <= TAIL_NANOS) {
            failed += doubtful;
            doubtful = 0;
        }
    }

    long failed() {
        return failed;
    }
}
