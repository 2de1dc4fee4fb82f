package io.ticketing.app.operations.analysis.periods;

import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.Tally;
import io.ticketing.observer.proto.SumsRow;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** What the journal keeps of one pattern or host for some time. This class is not thread-safe. */
final class Sums {
    private static final double NANOS_PER_MICRO = 1e3;

    /** As in a ledger, a part is booked instead of its whole. */
    private static final List<Item> KEPT = List.of(
            Item.GRANTS,
            Item.TIMEOUTS,
            Item.EXCUSED_TIMEOUTS,
            Item.BUSY,
            Item.REFUSED_TRIES,
            Item.EXPIRIES,
            Item.RELEASES,
            Item.HELD_NANOS,
            Item.WAITED_NANOS,
            Item.EXCUSED_NANOS,
            Item.CAUSED_NANOS);

    private static final Map<Item, Integer> PLACES = places();

    private final double[] amounts = new double[KEPT.size()];

    /** Whether a part of these sums may be in the rest of their table. */
    boolean isPartial;

    private static Map<Item, Integer> places() {
        Map<Item, Integer> places = new EnumMap<>(Item.class);
        KEPT.forEach(item -> places.put(item, KEPT.indexOf(item)));
        places.put(Item.EXPECTED_TIMEOUTS, KEPT.indexOf(Item.EXCUSED_TIMEOUTS));
        places.put(Item.EXCUSED_TRIES, KEPT.indexOf(Item.REFUSED_TRIES));
        return places;
    }

    static boolean keeps(Item item) {
        return PLACES.containsKey(item);
    }

    private static int placeOf(Item item) {
        return Objects.requireNonNull(PLACES.get(item));
    }

    void add(Item item, double amount) {
        amounts[placeOf(item)] += amount;
    }

    void add(Sums other) {
        for (int place = 0; place < amounts.length; place++) {
            amounts[place] += other.amounts[place];
        }
        isPartial |= other.isPartial;
    }

    /** Waiting that was taken back after its minute had been written can leave a sum below 0. */
    private double get(Item item) {
        return Math.max(0, amounts[placeOf(item)]);
    }

    /** Returns the time that was lost and caused, in whole seconds, so that a trifle does not outweigh traffic. */
    long harmSeconds() {
        double failures = get(Item.TIMEOUTS) + get(Item.BUSY);
        return (long) ((failures * Tally.FAILURE_NANOS + get(Item.WAITED_NANOS) + get(Item.CAUSED_NANOS)) / 1e9);
    }

    double requests() {
        return get(Item.GRANTS)
                + get(Item.TIMEOUTS)
                + get(Item.EXCUSED_TIMEOUTS)
                + get(Item.BUSY)
                + get(Item.REFUSED_TRIES);
    }

    /** Returns the sums multiplied by a factor, with the time in which they were observed. */
    Tally asTally(long observedNanos, double factor) {
        Map<Item, Double> sums = new EnumMap<>(Item.class);
        KEPT.forEach(item -> sums.put(item, get(item) * factor));
        sums.put(Item.OBSERVED_NANOS, observedNanos * factor);
        return Tally.of(sums);
    }

    static Sums of(SumsRow row) {
        Sums sums = new Sums();
        sums.isPartial = row.getPartial();
        sums.read(Item.GRANTS, row.getGrants(), 1);
        sums.read(Item.TIMEOUTS, row.getTimeouts() - row.getExcusedTimeouts(), 1);
        sums.read(Item.EXCUSED_TIMEOUTS, row.getExcusedTimeouts(), 1);
        sums.read(Item.BUSY, row.getBusy(), 1);
        sums.read(Item.REFUSED_TRIES, row.getRefusedTries(), 1);
        sums.read(Item.EXPIRIES, row.getExpiries(), 1);
        sums.read(Item.RELEASES, row.getReleases(), 1);
        sums.read(Item.HELD_NANOS, row.getHeldMicros(), NANOS_PER_MICRO);
        sums.read(Item.WAITED_NANOS, row.getWaitedMicros() - row.getExcusedMicros(), NANOS_PER_MICRO);
        sums.read(Item.EXCUSED_NANOS, row.getExcusedMicros(), NANOS_PER_MICRO);
        sums.read(Item.CAUSED_NANOS, row.getCausedMicros(), NANOS_PER_MICRO);
        return sums;
    }

    private void read(Item item, long stored, double unit) {
        add(item, Math.max(0, stored) * unit);
    }

    SumsRow toRow(String name) {
        return SumsRow.newBuilder()
                .setName(name)
                .setPartial(isPartial)
                .setGrants(count(Item.GRANTS))
                .setTimeouts(count(Item.TIMEOUTS) + count(Item.EXCUSED_TIMEOUTS))
                .setExcusedTimeouts(count(Item.EXCUSED_TIMEOUTS))
                .setBusy(count(Item.BUSY))
                .setRefusedTries(count(Item.REFUSED_TRIES))
                .setExpiries(count(Item.EXPIRIES))
                .setReleases(count(Item.RELEASES))
                .setHeldMicros(micros(Item.HELD_NANOS))
                .setWaitedMicros(micros(Item.WAITED_NANOS) + micros(Item.EXCUSED_NANOS))
                .setExcusedMicros(micros(Item.EXCUSED_NANOS))
                .setCausedMicros(micros(Item.CAUSED_NANOS))
                .build();
    }

    private long count(Item item) {
        return Math.round(get(item));
    }

    private long micros(Item item) {
        return Math.round(get(item) / NANOS_PER_MICRO);
    }
}
