package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.analysis.account.PatternAccount;
import io.ticketing.app.operations.analysis.ledger.Bar;
import io.ticketing.app.operations.analysis.ledger.Cost;
import io.ticketing.app.operations.analysis.ledger.Ledger;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Counts what the requests for the patterns of one incident have experienced. A ledger keeps only an hour, and forgets
 * the details sooner, so each whole minute is added to a sum of its own. Times are from the local monotonic clock. This
 * class is not thread-safe.
 */
final class IncidentCost {
    private static final long MINUTE = TimeWindow.MINUTE.nanos();

    /** The newest sums may still be corrected, and the end may still be dated back by this much. */
    private static final long UNSETTLED_NANOS = 2 * Bar.SLICE_NANOS;

    private final Set<PatternAccount> members;
    private final Map<PatternAccount, Long> leftNanos = new HashMap<>();
    private Optional<Cost> resumed = Optional.empty();

    /** The beginning and the patterns for which {@link #settled} was begun. It is empty before the first count. */
    private List<Object> basis = List.of();

    /** The cost from {@link #fromNanos} to {@link #settledNanos}. */
    private Cost settled = Cost.NONE;

    private long fromNanos;
    private long settledNanos;

    /** The end and the moment of {@link #total}, which is empty if it must be counted again. */
    private long lastNanos;

    private long countedNanos;
    private Optional<Cost> total = Optional.empty();

    /** Creates a count of these patterns, which may change. */
    IncidentCost(Set<PatternAccount> members) {
        this.members = members;
    }

    /** Goes on from what a monitor has counted. */
    void resume(Cost earlier) {
        resumed = Optional.of(earlier);
        basis = List.of();
    }

    /** Adds the failures that have made a pattern join. */
    void join(PatternAccount pattern, long nowNanos) {
        long firstNanos = Math.max(fromNanos, nowNanos - Bar.WINDOW_NANOS);
        settled = settled.plus(between(
                pattern, Math.max(firstNanos, leftNanos.getOrDefault(pattern, firstNanos)), settledNanos, nowNanos));
        total = Optional.empty();
    }

    /** Keeps what a pattern has suffered up to this instant, after which its harm belongs to another incident. */
    void leave(PatternAccount pattern, long untilNanos, long nowNanos) {
        if (!basis.isEmpty()) {
            leftNanos.put(pattern, untilNanos);
            settled = untilNanos > settledNanos
                    ? settled.plus(pattern.costOf(settledNanos, untilNanos, nowNanos))
                    : settled.beyond(between(pattern, Math.max(fromNanos, untilNanos), settledNanos, nowNanos));
            total = Optional.empty();
        }
    }

    /** Returns the cost from a beginning to an end. Both may move, and a cause that is found late dates the beginning back. */
    Cost count(long beginNanos, long endNanos, long nowNanos) {
        List<Object> next = List.of(beginNanos, List.copyOf(members));
        boolean hasDetails = nowNanos - beginNanos <= Bar.WINDOW_NANOS && leftNanos.isEmpty();
        if (basis.isEmpty() || (hasDetails && !next.equals(basis))) {
            basis = next;
            settled = resumed.orElse(Cost.NONE);
            fromNanos = beginNanos;
            settledNanos = beginNanos;
        } else if (beginNanos < fromNanos - Ledger.SLOT_NANOS) {
            settle(beginNanos, fromNanos, nowNanos);
            fromNanos = beginNanos;
        } else if (total.isPresent()
                && endNanos == lastNanos
                && (nowNanos == countedNanos || nowNanos - endNanos > MINUTE)) {
            return total.get();
        }
        long minuteNanos = Math.floorDiv(endNanos - UNSETTLED_NANOS, MINUTE) * MINUTE;
        // A monitor goes on in the middle of a slot, and a busy pattern soon forgets the single failures in it.
        long slotNanos = resumed.isPresent()
                ? Math.min(Ledger.slotOf(beginNanos) + Ledger.SLOT_NANOS, Ledger.slotOf(endNanos))
                : minuteNanos;
        long untilNanos = Math.max(settledNanos, Math.max(minuteNanos, slotNanos));
        settle(settledNanos, untilNanos, nowNanos);
        settledNanos = untilNanos;
        lastNanos = endNanos;
        countedNanos = nowNanos;
        total = Optional.of(members.stream()
                .filter(_ -> endNanos > untilNanos)
                .map(pattern -> pattern.costOf(untilNanos, endNanos, nowNanos))
                .reduce(settled, Cost::plus));
        return total.get();
    }

    private void settle(long beginNanos, long endNanos, long nowNanos) {
        members.forEach(pattern -> settled = settled.plus(between(pattern, beginNanos, endNanos, nowNanos)));
    }

    private static Cost between(PatternAccount pattern, long beginNanos, long endNanos, long nowNanos) {
        return beginNanos < endNanos
                ? pattern.costSince(beginNanos, nowNanos).beyond(pattern.costSince(endNanos, nowNanos))
                : Cost.NONE;
    }
}
