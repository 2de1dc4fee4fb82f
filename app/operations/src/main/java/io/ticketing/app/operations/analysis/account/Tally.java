package io.ticketing.app.operations.analysis.account;

import java.util.Map;

/** The sums of one period. Only a {@link Ledger} changes a tally, and never one that it has handed out. */
public final class Tally {
    private static final int ITEMS = Item.values().length;
    private static final double NANOS_PER_SECOND = 1e9;

    private final double[] sums = new double[ITEMS];

    Tally() {}

    /** Returns a tally with these sums, in which all others are 0. */
    public static Tally of(Map<Item, Long> sums) {
        Tally tally = new Tally();
        sums.forEach((item, sum) -> tally.add(item, sum.doubleValue()));
        return tally;
    }

    @SuppressWarnings("EnumOrdinal") // An EnumMap would box a number for each event.
    private static int indexOf(Item item) {
        return item.ordinal();
    }

    void add(Item item, double amount) {
        sums[indexOf(item)] += amount;
    }

    void add(Tally other) {
        for (int index = 0; index < ITEMS; index++) {
            sums[index] += other.sums[index];
        }
    }

    void scale(double factor) {
        for (int index = 0; index < ITEMS; index++) {
            sums[index] *= factor;
        }
    }

    public long get(Item item) {
        return Math.round(exact(item));
    }

    /** Returns whether anything was booked. A usual count may be a fraction that {@link #get} rounds to 0. */
    public boolean has(Item item) {
        return exact(item) > 0;
    }

    private double exact(Item item) {
        return sums[indexOf(item)];
    }

    private long mean(Item nanos, double count) {
        return Math.round(exact(nanos) / (count > 0 ? count : 1));
    }

    /** Returns how many acquires were answered. */
    public long requests() {
        return get(Item.GRANTS) + failures() + get(Item.REFUSED_TRIES);
    }

    public long failures() {
        return get(Item.TIMEOUTS) + get(Item.BUSY);
    }

    /** Returns the share of failures, from 0 to 1. Expected refusals are left out, so that polling cannot dilute it. */
    public double failureShare() {
        return failures() / (double) Math.max(1, grantsAndFailures());
    }

    long grantsAndFailures() {
        return get(Item.GRANTS) + failures();
    }

    public long meanWaitNanos() {
        return mean(Item.WAITED_NANOS, exact(Item.GRANTS) + exact(Item.TIMEOUTS) + exact(Item.BUSY));
    }

    /** Returns the mean duration of the holds that were released, or 0 if there were none. */
    public long meanHoldNanos() {
        return mean(Item.HELD_NANOS, exact(Item.RELEASES));
    }

    /** Divides a sum of durations by the observed time. For the time waited, that gives the mean number of waiters. */
    public double onAverage(Item nanos) {
        return perSecond(get(nanos)) / NANOS_PER_SECOND;
    }

    /** Converts a count to a rate over the observed time, which counts as at least one second. */
    public double perSecond(long count) {
        return count / Math.max(1, get(Item.OBSERVED_NANOS) / NANOS_PER_SECOND);
    }
}
