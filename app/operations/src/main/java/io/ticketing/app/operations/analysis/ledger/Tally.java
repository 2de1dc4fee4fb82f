package io.ticketing.app.operations.analysis.ledger;

import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The sums of one period. Only this package changes a tally, and never one that it has handed out. */
public final class Tally {
    /** Where failures and waiting are compared, a failure weighs as much as this time. */
    public static final long FAILURE_NANOS = 1_000_000_000L;

    private static final Item[] ITEMS = Item.values();
    private static final int SUMS =
            (int) Stream.of(ITEMS).takeWhile(Item::isSum).count();
    private static final double NANOS_PER_SECOND = 1e9;
    private static final int UNSEEN_WAITS = 3;

    private final double[] sums = new double[ITEMS.length];

    /** What holds by hand have added to keys and patterns. It is kept apart, because it says nothing about applications. */
    private @Nullable Tally byHand;

    Tally() {}

    /** Returns a tally with these sums, in which all others are 0. */
    public static Tally of(Map<Item, Long> sums) {
        Tally tally = new Tally();
        sums.forEach((item, sum) -> tally.add(item, sum.doubleValue()));
        return tally;
    }

    /** Returns the sums of several periods. */
    public static Tally sum(Collection<Tally> periods) {
        Tally sum = new Tally();
        periods.forEach(sum::add);
        return sum;
    }

    /** Reads sums by the names under which the journal keeps them. */
    static Tally ofNamed(Map<String, Double> sums) {
        Tally tally = new Tally();
        for (Item item : ITEMS) {
            tally.add(item, Plausible.sum(sums.getOrDefault(item.storedName(), 0.0)));
        }
        return tally;
    }

    Map<String, Double> named() {
        Map<String, Double> named = new LinkedHashMap<>();
        Stream.of(ITEMS).filter(this::has).forEach(item -> named.put(item.storedName(), exact(item)));
        return named;
    }

    @SuppressWarnings("EnumOrdinal") // An EnumMap would box a number for each event.
    private static int indexOf(Item item) {
        return item.ordinal();
    }

    void add(Item item, double amount) {
        sums[indexOf(item)] = item.combine(exact(item), amount);
    }

    void addByHand(Item item, double amount) {
        hands().add(item, amount);
    }

    private Tally hands() {
        if (byHand == null) {
            byHand = new Tally();
        }
        return byHand;
    }

    /** Returns whether {@link #withHands} has more to count. */
    public boolean hasHands() {
        return byHand != null;
    }

    /** Adds the holds that were taken by hand. Figures that users read include them, but advice must not. */
    public Tally withHands() {
        if (byHand == null) {
            return this;
        }
        Tally all = sum(List.of(this, byHand));
        all.byHand = null;
        return all;
    }

    void add(Tally other) {
        if (other.byHand != null) {
            hands().add(other.byHand);
        }
        for (int index = 0; index < SUMS; index++) {
            sums[index] += other.sums[index];
        }
        for (int index = SUMS; index < ITEMS.length; index++) {
            sums[index] = ITEMS[index].combine(sums[index], other.sums[index]);
        }
    }

    void clear() {
        Arrays.fill(sums, 0);
        byHand = null;
    }

    void scale(double factor) {
        if (byHand != null) {
            byHand.scale(factor);
        }
        for (int index = 0; index < ITEMS.length; index++) {
            sums[index] *= ITEMS[index].isSum() ? factor : 1;
        }
    }

    /**
     * Returns these sums with the waiting that they may lack by chance: three waits, each for one hold. Statisticians call
     * that the rule of three. It matters only for a short time, in which nobody may have met another client.
     */
    Tally withUnseenWaits() {
        Tally likely = sum(List.of(this));
        likely.add(Item.WAITED_NANOS, (double) (UNSEEN_WAITS * meanHoldNanos()));
        likely.add(Item.CAUSED_NANOS, (double) (UNSEEN_WAITS * meanHoldNanos()));
        return likely;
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

    /** Returns how many acquires were refused as busy, or timed out although they were willing to wait. */
    public long failures() {
        return harmfulFailures() + get(Item.EXCUSED_TIMEOUTS);
    }

    /** Returns the failures that are a sign of an application's trouble. */
    public long harmfulFailures() {
        return get(Item.TIMEOUTS) + get(Item.BUSY);
    }

    /** Returns the harmful failures. A run of time-outs that a client repeats at once, as a standby does, counts as one. */
    public long givenUp() {
        return harmfulFailures() - get(Item.REPEATED_TIMEOUTS);
    }

    /** Returns the T (timeout) replies, whether or not their clients expected them. */
    public long timeoutReplies() {
        return get(Item.TIMEOUTS) + get(Item.EXCUSED_TIMEOUTS) + get(Item.REFUSED_TRIES);
    }

    /** Returns the acquires that were answered without a grant. */
    public long refusals() {
        return timeoutReplies() + get(Item.BUSY);
    }

    /** Returns all the time that requests spent in queues, whoever is to blame for it. */
    public long queuedNanos() {
        return get(Item.WAITED_NANOS) + get(Item.EXCUSED_NANOS);
    }

    /** Returns the harm as one number: the time waited, and {@link #FAILURE_NANOS} for each failure. */
    public long lostNanos() {
        return get(Item.WAITED_NANOS) + harmfulFailures() * FAILURE_NANOS;
    }

    /** Returns the share of failures, from 0 to 1. Expected refusals are left out, so that polling cannot dilute it. */
    public double failureShare() {
        return harmfulFailures() / (double) Math.max(1, grantsAndFailures());
    }

    /** Returns the share of refused tries among all requests, from 0 to 1. */
    public double refusedShare() {
        return get(Item.REFUSED_TRIES) / (double) Math.max(1, requests());
    }

    /** Returns the refused tries for each grant, or all of them if there was no grant. */
    public double refusalsPerGrant() {
        return get(Item.REFUSED_TRIES) / (double) Math.max(1, get(Item.GRANTS));
    }

    public long grantsAndFailures() {
        return get(Item.GRANTS) + harmfulFailures();
    }

    public long meanWaitNanos() {
        return mean(
                Item.WAITED_NANOS,
                exact(Item.GRANTS) + exact(Item.TIMEOUTS) + exact(Item.EXCUSED_TIMEOUTS) + exact(Item.BUSY));
    }

    /** Returns the mean duration of the holds that were released, or 0 if there were none. */
    public long meanHoldNanos() {
        return mean(Item.HELD_NANOS, exact(Item.RELEASES));
    }

    /** Returns whether one hold took most of the time that all did, as a migration does before the rest pass quickly. */
    public boolean isDominatedByOneHold() {
        return 3 * get(Item.LONGEST_HOLD_NANOS) > 2 * get(Item.HELD_NANOS);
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
