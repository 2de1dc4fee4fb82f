package io.ticketing.app.insight;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** Which time was observed: from the first state or event on, but for gaps and a silence that goes on. Instants are local monotonic. */
final class Coverage {
    private static final int MAX_GAPS = 1_000;

    private final ArrayDeque<Gap> gaps = new ArrayDeque<>();
    private long fromNanos = Long.MAX_VALUE;
    private long heardNanos = Long.MIN_VALUE;
    private boolean isHeard = true;

    /** The server told of this instant. */
    void include(long nanos) {
        fromNanos = Math.min(fromNanos, nanos);
        heardNanos = Math.max(heardNanos, nanos);
    }

    void link(boolean isHeardNow, long nowNanos) {
        isHeard = isHeardNow;
        heardNanos = isHeard ? nowNanos : heardNanos;
    }

    void add(Gap gap) {
        gaps.addLast(gap);
        if (gaps.size() > MAX_GAPS) {
            gaps.removeFirst();
        }
    }

    List<Gap> gaps() {
        return List.copyOf(gaps);
    }

    /** When observing began; now, if it has not. */
    long fromNanos(long nowNanos) {
        return Math.min(fromNanos, nowNanos);
    }

    /** When the server was last heard; now, if it never was. */
    long heardNanos(long nowNanos) {
        return Math.clamp(heardNanos, fromNanos(nowNanos), nowNanos);
    }

    /** Up to when is known what happened. */
    long toNanos(long nowNanos) {
        return isHeard ? nowNanos : heardNanos(nowNanos);
    }

    /** Since when no event was missed. */
    long unbrokenSinceNanos(long nowNanos) {
        return gaps.isEmpty() ? fromNanos(nowNanos) : gaps.getLast().toNanos();
    }

    /** When what began then and ended without a word was over at the latest: in the last gap since, or by now. */
    long latestEnd(long sinceNanos, long nowNanos) {
        Gap last = gaps.peekLast();
        return last == null || last.toNanos() - sinceNanos <= 0 ? nowNanos : last.toNanos();
    }

    /**
     * Divides the sum of each slot by the nanoseconds of it that were covered. A slot that is mostly gap is unknown.
     *
     * @param leastNanos the smallest divisor, so that a burst at the very beginning is no enormous rate
     */
    Series averages(long beginNanos, long slotNanos, long[] sums, long leastNanos, long nowNanos) {
        List<Double> values = new ArrayList<>(sums.length);
        for (int slot = 0; slot < sums.length; slot++) {
            long from = Math.max(beginNanos + slot * slotNanos, fromNanos(nowNanos));
            long to = Math.min(beginNanos + (slot + 1) * slotNanos, toNanos(nowNanos));
            boolean isKnown = to > from && 2 * missedNanos(from, to) < to - from;
            values.add(isKnown ? sums[slot] / (double) Math.max(leastNanos, to - from) : Double.NaN);
        }
        return new Series(beginNanos, slotNanos, List.copyOf(values));
    }

    private long missedNanos(long from, long to) {
        long missed = 0;
        for (Gap gap : gaps) {
            missed += Math.max(0, Math.min(to, gap.toNanos()) - Math.max(from, gap.fromNanos()));
        }
        return missed;
    }
}
