package io.ticketing.app.operations.analysis.series;

import io.ticketing.app.operations.platform.BoundedDeque;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Tracks in which periods the server was observed: all the time since its first keys or event, except for gaps (periods
 * whose events were missed) and for the time since it stopped responding. Times are from the local monotonic clock.
 */
public final class Coverage {
    private static final int MAX_GAPS = 1_000;

    private final ArrayDeque<Gap> gaps = new BoundedDeque<>(MAX_GAPS);

    /** The start of each period in which the service did not answer its clients, by the period's end. */
    private final NavigableMap<Long, Long> outages = new TreeMap<>();

    /** The same for the downtimes, which leave out what is only known not to have been observed. */
    private final NavigableMap<Long, Long> downtimes = new TreeMap<>();

    /** The same for the periods in which it is unknown which older waits and holds went on. */
    private final NavigableMap<Long, Long> uncounted = new TreeMap<>();

    /** The same for the waits after a crash. */
    private final NavigableMap<Long, Long> graces = new TreeMap<>();

    private long fromNanos = Long.MAX_VALUE;
    private long lastContactNanos = Long.MIN_VALUE;
    private boolean isConnected = true;
    private OptionalLong firstTakeoverNanos = OptionalLong.empty();

    /** Extends the observed period to include a time that the server has reported on. */
    public void include(long nanos) {
        fromNanos = Math.min(fromNanos, nanos);
        lastContactNanos = Math.max(lastContactNanos, nanos);
    }

    public void setConnected(boolean isHeardNow, long nowNanos) {
        isConnected = isHeardNow;
        lastContactNanos = isConnected ? nowNanos : lastContactNanos;
    }

    public boolean isConnected() {
        return isConnected;
    }

    public void add(Gap gap) {
        if (gap.missed() == 0) {
            addOutage(gap.fromNanos(), gap.toNanos());
        }
        gaps.addLast(gap);
    }

    /** Records a period in which the service did not answer its clients. The period still counts as observed. */
    public void addOutage(long from, long to) {
        addPeriod(outages, from, to);
    }

    /** Records a wait after a crash, which is an outage in which the server still turns requests away. */
    public void addGrace(long from, long to) {
        addPeriod(graces, from, to);
        addOutage(from, to);
        addDowntime(from, to);
    }

    public boolean isInGrace(long nanos) {
        Map.Entry<Long, Long> next = graces.ceilingEntry(nanos);
        return next != null && next.getValue() <= nanos;
    }

    /** Takes back an outage that was only suspected. */
    public void removeOutage(long from, long to) {
        outages.remove(to, from);
    }

    /**
     * Records a period in which the service is known to have failed, at its greatest possible length. Unlike an outage,
     * it includes neither mere silence nor a time in which the other nodes followed a leader that was not observed.
     */
    public void addDowntime(long from, long to) {
        addPeriod(downtimes, from, to);
    }

    /**
     * Records a period that ends with a gap, after which the keys could no longer tell which older waits and holds had
     * gone on in it. Its own events may have been seen.
     */
    public void addUncounted(long from, long to) {
        addPeriod(uncounted, from, to);
    }

    /** Returns a series of waits or holds with NaN in each slot that is {@linkplain #addUncounted uncounted} for half its time. */
    public Series whereCounted(Series series, long nowNanos) {
        return series.map((slot, value) -> {
            long from = Math.max(series.nanosAt(slot), fromNanos(nowNanos));
            long to = Math.min(series.nanosAt(slot + 1), toNanos(nowNanos));
            return Double.isNaN(value) || 2 * overlapNanos(uncounted, from, to) >= to - from ? Double.NaN : value;
        });
    }

    private static void addPeriod(NavigableMap<Long, Long> periods, long from, long to) {
        periods.subMap(Math.min(from, to), true, to, false).values().removeIf(start -> start >= from);
        periods.merge(to, from, Math::min);
        if (periods.size() > MAX_GAPS) {
            periods.pollFirstEntry();
        }
    }

    /** Records when the first server or leader that was observed took over, after a downtime of unknown length. */
    public void setFirstTakeover(long nanos) {
        firstTakeoverNanos = OptionalLong.of(nanos);
    }

    /** Returns that time. It is empty if nothing shows that there was an earlier server or leader. */
    public OptionalLong firstTakeoverNanos() {
        return firstTakeoverNanos;
    }

    /** Returns how much of this time span lies in {@linkplain #addDowntime downtimes}. */
    public long downtimeNanos(long from, long to) {
        return overlapNanos(downtimes, from, to);
    }

    private static long overlapNanos(NavigableMap<Long, Long> periods, long from, long to) {
        long sum = 0;
        long countedFrom = to;
        for (Map.Entry<Long, Long> period :
                periods.tailMap(from, false).reversed().entrySet()) {
            long start = Math.max(from, period.getValue());
            sum += Math.max(0, Math.min(countedFrom, period.getKey()) - start);
            countedFrom = Math.min(countedFrom, start);
        }
        return sum;
    }

    public List<Gap> gaps() {
        return List.copyOf(gaps);
    }

    /** Returns when observation began, or the current time if it has not begun. */
    public long fromNanos(long nowNanos) {
        return Math.min(fromNanos, nowNanos);
    }

    /** Returns when the server last responded, or the current time if it never has. */
    public long lastContactNanos(long nowNanos) {
        return Math.clamp(lastContactNanos, fromNanos(nowNanos), nowNanos);
    }

    /** Returns the end of the observed period. */
    public long toNanos(long nowNanos) {
        return isConnected ? nowNanos : lastContactNanos(nowNanos);
    }

    /** Returns the time since which no event has been missed. */
    public long unbrokenSinceNanos(long nowNanos) {
        return gaps.isEmpty() ? fromNanos(nowNanos) : gaps.getLast().toNanos();
    }

    /**
     * Returns the latest possible end of a wait or hold that began at {@code sinceNanos} and whose end was not seen. If
     * events were missed after its start, that is the end of the last period with missed events. Otherwise it is the
     * current time.
     */
    public long latestEnd(long sinceNanos, long nowNanos) {
        Gap last = gaps.peekLast();
        return last == null || last.toNanos() - sinceNanos <= 0 ? nowNanos : last.toNanos();
    }

    /**
     * Builds a time series by dividing the sum of each interval (slot) by the nanoseconds that were observed in it. An
     * interval in which events were missed for half the time or more becomes NaN.
     *
     * @param minNanos a slot that was observed for less time than this is NaN too, because one burst would decide its value
     */
    public Series averages(long beginNanos, long slotNanos, long[] sums, long minNanos, long nowNanos) {
        List<Double> values = new ArrayList<>(sums.length);
        for (int slot = 0; slot < sums.length; slot++) {
            long from = Math.max(beginNanos + slot * slotNanos, fromNanos(nowNanos));
            long to = Math.min(beginNanos + (slot + 1) * slotNanos, toNanos(nowNanos));
            boolean isKnown = to - from >= minNanos && 2 * missedNanos(from, to) < to - from;
            values.add(isKnown ? sums[slot] / (double) (to - from) : Double.NaN);
        }
        return new Series(beginNanos, slotNanos, List.copyOf(values));
    }

    /**
     * Returns how much of this time span was observed. Use this method to measure pauses in client activity, so that a
     * period whose events were missed does not count as a pause.
     */
    public long observedNanos(long from, long to) {
        return Math.max(0, to - from - missedNanos(from, to));
    }

    /**
     * Returns whether this time span contains a change of leader, a restart, another period without service, or a period of which the server kept no
     * history.
     */
    public boolean hasOutage(long from, long to) {
        return !outages.isEmpty()
                && outages.lastKey() > from
                && outages.tailMap(from, false).values().stream().anyMatch(start -> start < to);
    }

    /** Returns the share of the time between two instants, in either order, that was no outage. It is from 0 to 1. */
    public double servedShare(long one, long other) {
        long from = Math.min(one, other);
        long to = Math.max(one, other);
        if (outages.isEmpty() || outages.lastKey() <= from || from == to) {
            return 1;
        }
        return 1 - overlapNanos(outages, from, to) / (double) (to - from);
    }

    /**
     * Returns the earliest time at which a client may have tried to send a request that arrived at this time.
     *
     * @param returnNanos how long after an outage the client may need to get its request through
     */
    public long earliestAttemptNanos(long arrivedNanos, long returnNanos) {
        long earliest = arrivedNanos;
        for (Map.Entry<Long, Long> outage : outages.descendingMap().entrySet()) {
            if (outage.getKey() < earliest - returnNanos) {
                break;
            }
            earliest = Math.min(earliest, outage.getValue());
        }
        return earliest;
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
