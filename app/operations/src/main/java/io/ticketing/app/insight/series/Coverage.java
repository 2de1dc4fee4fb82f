package io.ticketing.app.insight.series;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** Which time was observed: from the first state or event on, but for gaps and a silence that goes on. Instants are local monotonic. */
public final class Coverage {
    private static final int MAX_GAPS = 1_000;

    private final ArrayDeque<Gap> gaps = new ArrayDeque<>();
    private long fromNanos = Long.MAX_VALUE;
    private long heardNanos = Long.MIN_VALUE;
    private boolean isHeard = true;

    /** The server told of this instant. */
    public void include(long nanos) {
        fromNanos = Math.min(fromNanos, nanos);
        heardNanos = Math.max(heardNanos, nanos);
    }

    public void link(boolean isHeardNow, long nowNanos) {
        isHeard = isHeardNow;
        heardNanos = isHeard ? nowNanos : heardNanos;
    }

    public void add(Gap gap) {
        gaps.addLast(gap);
        if (gaps.size() > MAX_GAPS) {
            gaps.removeFirst();
        }
    }

    public List<Gap> gaps() {
        return List.copyOf(gaps);
    }

    /** When observing began; now, if it has not. */
    public long fromNanos(long nowNanos) {
        return Math.min(fromNanos, nowNanos);
    }

    /** When the server was last heard; now, if it never was. */
    public long heardNanos(long nowNanos) {
        return Math.clamp(heardNanos, fromNanos(nowNanos), nowNanos);
    }

    /** Up to when is known what happened. */
    public long toNanos(long nowNanos) {
        return isHeard ? nowNanos : heardNanos(nowNanos);
    }

    /** Since when no event was missed. */
    public long unbrokenSinceNanos(long nowNanos) {
        return gaps.isEmpty() ? fromNanos(nowNanos) : gaps.getLast().toNanos();
    }

    /** When what began then and ended without a word was over at the latest: in the last gap since, or by now. */
    public long latestEnd(long sinceNanos, long nowNanos) {
        Gap last = gaps.peekLast();
        return last == null || last.toNanos() - sinceNanos <= 0 ? nowNanos : last.toNanos();
    }

    /**
     * Divides the sum of each slot by the nanoseconds of it that were covered. A slot that is mostly gap is unknown.
     *
     * @param leastNanos the smallest divisor, so that a burst at the very beginning is no enormous rate
     */
    public Series averages(long beginNanos, long slotNanos, long[] sums, long leastNanos, long nowNanos) {
        List<Double> values = new ArrayList<>(sums.length);
        for (int slot = 0; slot < sums.length; slot++) {
            long from = Math.max(beginNanos + slot * slotNanos, fromNanos(nowNanos));
            long to = Math.min(beginNanos + (slot + 1) * slotNanos, toNanos(nowNanos));
            boolean isKnown = to > from && 2 * missedNanos(from, to) < to - from;
            values.add(isKnown ? sums[slot] / (double) Math.max(leastNanos, to - from) : Double.NaN);
        }
        return new Series(beginNanos, slotNanos, List.copyOf(values));
    }

    /** Returns how much of this span was observed. A pause in what clients do counts only as far as it was. */
    public long observedNanos(long from, long to) {
        return Math.max(0, to - from - missedNanos(from, to));
    }

    /** Returns whether a change of leader, a restart or a hole in the history lies in this span. */
    public boolean hasOutage(long from, long to) {
        return gaps.reversed().stream()
                .takeWhile(gap -> gap.toNanos() > from)
                .anyMatch(gap -> gap.missed() == 0 && gap.fromNanos() < to);
    }

    private long missedNanos(long from, long to) {
        long missed = 0;
        for (Gap gap : gaps.reversed()) {
            if (gap.toNanos() <= from) {
                break;
            }
            missed += Math.max(0, Math.min(to, gap.toNanos()) - Math.max(from, gap.fromNanos()));
        }
        return missed;
    }
}
