package io.ticketing.app.operations.analysis.series;

/** Counts occurrences over the last five minutes, in intervals of five seconds. This class is not thread-safe. */
public final class RateCounter {
    private static final long SECOND = 1_000_000_000L;
    private static final int SLOTS = 60;
    private static final long SLOT_NANOS = TimeWindow.FIVE_MINUTES.nanos() / SLOTS;

    private final SlidingWindow<long[]> counts =
            new SlidingWindow<>(TimeWindow.FIVE_MINUTES.nanos(), SLOTS, () -> new long[1]);

    /** Counts one occurrence at this time of the monotonic clock. */
    public void count(long atNanos) {
        count(atNanos, 1);
    }

    public void count(long atNanos, long occurrences) {
        counts.at(atNanos)[0] += occurrences;
    }

    /** Returns the rate per second over the last 10 to 15 seconds, or since {@code firstNanos} if that is later. */
    public double perSecond(long firstNanos, long nowNanos) {
        long fromNanos = (Math.floorDiv(nowNanos, SLOT_NANOS) - 2) * SLOT_NANOS;
        long count = counts.upTo(nowNanos).subList(SLOTS - 3, SLOTS).stream()
                .mapToLong(slot -> slot[0])
                .sum();
        return count * (double) SECOND / Math.max(SECOND, nowNanos - Math.max(fromNanos, firstNanos));
    }

    /** Returns the rate per second in each five-second interval. */
    public Series series(Coverage coverage, long nowNanos) {
        long[] sums = counts.upTo(nowNanos).stream()
                .mapToLong(slot -> slot[0] * SECOND)
                .toArray();
        return coverage.averages(counts.beginNanos(nowNanos), SLOT_NANOS, sums, SECOND, nowNanos);
    }
}
