package io.ticketing.app.operations.analysis.ledger;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The sums of what happened in one period. Only this package changes a tally, and never one that it has handed out. */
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
    public static Tally of(Map<Item, ? extends Number> sums) {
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
        tally.countPartsAsStored(-1);
        return tally;
    }

    Map<String, Double> named() {
        Tally stored = sum(List.of(this));
        stored.countPartsAsStored(1);
        Map<String, Double> named = new LinkedHashMap<>();
        Stream.of(ITEMS).forEach(item -> named.put(item.storedName(), stored.withoutParts(item)));
        named.values().removeIf(sum -> sum <= 0);
        return named;
    }

    /** Format 1 stores each sum without its parts, and counts two of the parts under another name as well. */
    private void countPartsAsStored(int sign) {
        add(Item.REFUSED_TRIES, Math.max(sign * exact(Item.EXPECTED_TIMEOUTS), -withoutParts(Item.REFUSED_TRIES)));
        add(Item.EXCUSED_TIMEOUTS, Math.max(sign * exact(Item.EXCUSED_TRIES), -exact(Item.EXCUSED_TIMEOUTS)));
    }

    @SuppressWarnings("EnumOrdinal") // An EnumMap would box a number for each event.
    private static int indexOf(Item item) {
        return item.ordinal();
    }

    void add(Item item, double amount) {
        sums[indexOf(item)] = item.combine(withoutParts(item), amount);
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
        return withoutParts(item)
                + (item == Item.TIMEOUTS ? exact(Item.EXPECTED_TIMEOUTS) + exact(Item.EXCUSED_TIMEOUTS) : 0)
                + (item == Item.REFUSED_TRIES ? exact(Item.EXCUSED_TRIES) : 0)
                + (item == Item.WAITED_NANOS ? exact(Item.EXCUSED_NANOS) : 0);
    }

    private double withoutParts(Item item) {
        return sums[indexOf(item)];
    }

    private static long mean(double nanos, double count) {
        return Math.round(nanos / (count > 0 ? count : 1));
    }

    /** Returns how many acquires were answered. */
    public long requests() {
        return get(Item.GRANTS) + refusals();
    }

    /** Returns how many acquires were refused as busy, or timed out although they were willing to wait. */
    public long failures() {
        return get(Item.TIMEOUTS) + get(Item.BUSY);
    }

    /** Returns the acquires that were answered without a grant. */
    public long refusals() {
        return failures() + get(Item.REFUSED_TRIES);
    }

    /** Returns the share of failures, from 0 to 1. Refused tries are left out, so that polling cannot dilute it. */
    public double failureShare() {
        return failures() / (double) Math.max(1, get(Item.GRANTS) + failures());
    }

    /** Returns the share of refused tries among all requests, from 0 to 1. */
    public double refusedShare() {
        return get(Item.REFUSED_TRIES) / (double) Math.max(1, requests());
    }

    public long meanWaitNanos() {
        return mean(exact(Item.WAITED_NANOS), exact(Item.GRANTS) + exact(Item.TIMEOUTS) + exact(Item.BUSY));
    }

    /** Returns the mean duration of the holds that were released, or 0 if there were none. */
    public long meanHoldNanos() {
        return mean(exact(Item.HELD_NANOS), exact(Item.RELEASES));
    }

    /** Returns whether one hold took most of the time that all did, as a migration does before the rest pass quickly. */
    public boolean isDominatedByOneHold() {
        return 3 * get(Item.LONGEST_HOLD_NANOS) > 2 * get(Item.HELD_NANOS);
    }

    /** Converts a count to a rate over the observed time, which counts as at least one second. */
    public double perSecond(long count) {
        return count / Math.max(1, get(Item.OBSERVED_NANOS) / NANOS_PER_SECOND);
    }

    public Unexpected unexpected() {
        return new Unexpected();
    }

    /** These sums without the parts that are expected or excused. Rules decide by them, and users read the whole sums. */
    public final class Unexpected {
        public long timeouts() {
            return Math.round(withoutParts(Item.TIMEOUTS));
        }

        public long failures() {
            return timeouts() + get(Item.BUSY);
        }

        /** Returns the failures. A run of time-outs that a client repeats at once, as a standby does, counts as one. */
        public long givenUp() {
            return failures() - get(Item.REPEATED_TIMEOUTS);
        }

        public long grantsAndFailures() {
            return get(Item.GRANTS) + failures();
        }

        public double failureShare() {
            return failures() / (double) Math.max(1, grantsAndFailures());
        }

        /** Returns the refusals of clients that poll, with tries or with time-outs that are normal for the key's use. */
        public long polls() {
            return Math.round(withoutParts(Item.REFUSED_TRIES) + exact(Item.EXPECTED_TIMEOUTS));
        }

        public double pollsPerGrant() {
            return polls() / (double) Math.max(1, get(Item.GRANTS));
        }

        public long waitedNanos() {
            return Math.round(withoutParts(Item.WAITED_NANOS));
        }

        public double meanWaiters() {
            return perSecond(waitedNanos()) / NANOS_PER_SECOND;
        }

        public long meanWaitNanos() {
            double timeouts = withoutParts(Item.TIMEOUTS) + exact(Item.EXCUSED_TIMEOUTS) + exact(Item.EXCUSED_TRIES);
            return mean(withoutParts(Item.WAITED_NANOS), exact(Item.GRANTS) + timeouts + exact(Item.BUSY));
        }

        /** Returns the harm as one number: the time waited, and {@link #FAILURE_NANOS} for each failure. */
        public long lostNanos() {
            return waitedNanos() + failures() * FAILURE_NANOS;
        }
    }
}
