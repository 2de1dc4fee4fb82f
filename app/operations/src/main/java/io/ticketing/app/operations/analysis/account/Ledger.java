package io.ticketing.app.operations.analysis.account;

import io.ticketing.app.operations.analysis.series.Coverage;
import io.ticketing.app.operations.analysis.series.Series;
import io.ticketing.app.operations.analysis.series.SlidingWindow;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;

/**
 * The account of one pattern, one client or the whole server. It keeps the last five minutes in slots of five seconds,
 * and the last hour more coarsely. What is usual is learned only from slots without an incident, so that a long
 * incident never becomes the usual.
 *
 * <p>Times are from the local monotonic clock. This class is not thread-safe.
 */
public final class Ledger {
    public static final long SLOT_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** The newest slots are not usual yet, because an incident that began in them may not have been noticed. */
    static final long UNJUDGED_NANOS = 6 * SLOT_NANOS;

    private static final long DETAILED_NANOS = TimeWindow.FIVE_MINUTES.nanos() + SLOT_NANOS;
    private static final int MIN_USUAL_REQUESTS = 10;

    private final Coverage coverage;
    private final NavigableMap<Long, Tally> slots = new TreeMap<>();
    private final NavigableSet<Long> incidentSlots = new TreeSet<>();
    private final SlidingWindow<Tally> older =
            new SlidingWindow<>(TimeWindow.HOUR.nanos(), TimeWindow.SLOTS, Tally::new);
    private final Tally olderCalm = new Tally();
    private long detailedFromNanos = Long.MAX_VALUE;
    private long firstSlotNanos = Long.MAX_VALUE;
    private long lastSlotNanos = Long.MIN_VALUE;
    private Tally lastSlot = new Tally();
    private long lastHurtNanos = Long.MIN_VALUE;

    public Ledger(Coverage coverage) {
        this.coverage = coverage;
    }

    static long slotOf(long nanos) {
        return Math.floorDiv(nanos, SLOT_NANOS) * SLOT_NANOS;
    }

    public void add(Item item, long amount, long atNanos) {
        slotAt(atNanos).add(item, (double) amount);
        if (item == Item.DELAYS || item == Item.TIMEOUTS || item == Item.BUSY) {
            lastHurtNanos = Math.max(lastHurtNanos, atNanos);
        }
    }

    /** Adds the length of a period, multiplied by a weight, to the slots that the period overlaps. */
    public void spread(Item item, double weight, long fromNanos, long toNanos) {
        long atNanos = Math.max(fromNanos, toNanos - DETAILED_NANOS);
        while (atNanos < toNanos) {
            long endNanos = Math.min(toNanos, slotOf(atNanos) + SLOT_NANOS);
            slotAt(atNanos).add(item, weight * (endNanos - atNanos));
            atNanos = endNanos;
        }
    }

    private Tally slotAt(long nanos) {
        long slotNanos = slotOf(nanos);
        if (slotNanos != lastSlotNanos) {
            firstSlotNanos = Math.min(firstSlotNanos, slotNanos);
            detailedFromNanos = Math.min(detailedFromNanos, slotNanos);
            condenseBefore(slotNanos - DETAILED_NANOS);
            lastSlotNanos = slotNanos;
            lastSlot = slots.computeIfAbsent(slotNanos, _ -> new Tally());
        }
        return lastSlot;
    }

    private void condenseBefore(long nanos) {
        if (nanos <= detailedFromNanos) {
            return;
        }
        olderCalm.add(calmSlotsBefore(nanos));
        // Older calm time fades, so that the usual follows the last hour or so.
        olderCalm.scale(
                Math.min(1, TimeWindow.HOUR.nanos() / (double) Math.max(1, olderCalm.get(Item.OBSERVED_NANOS))));
        slots.headMap(nanos).forEach((slotNanos, slot) -> older.at(slotNanos).add(slot));
        slots.headMap(nanos).clear();
        incidentSlots.headSet(nanos).clear();
        detailedFromNanos = nanos;
    }

    private Tally calmSlotsBefore(long nanos) {
        Tally calm = new Tally();
        slots.headMap(nanos).forEach((slotNanos, slot) -> {
            if (!incidentSlots.contains(slotNanos)) {
                calm.add(slot);
            }
        });
        long observedNanos = observedNanos(Math.min(detailedFromNanos, nanos), nanos);
        calm.add(Item.OBSERVED_NANOS, (double)
                Math.max(0, observedNanos - incidentSlots.headSet(nanos).size() * SLOT_NANOS));
        return calm;
    }

    long observedNanos(long fromNanos, long toNanos) {
        return coverage.observedNanos(Math.max(fromNanos, coverage.fromNanos(toNanos)), toNanos);
    }

    /** Keeps a period out of what is usual. */
    public void markIncident(long fromNanos, long toNanos) {
        var _ = slotAt(toNanos);
        for (long slotNanos = slotOf(Math.max(fromNanos, detailedFromNanos));
                slotNanos <= toNanos;
                slotNanos += SLOT_NANOS) {
            incidentSlots.add(slotNanos);
        }
    }

    boolean isIncident(long slotNanos) {
        return incidentSlots.contains(slotNanos);
    }

    /** Returns the sums from the slot that contains {@code fromNanos} until now. At most an hour is kept. */
    public Tally since(long fromNanos, long nowNanos) {
        Tally sum = new Tally();
        slotsSince(fromNanos).values().forEach(sum::add);
        if (fromNanos < detailedFromNanos) {
            older.forEach(nowNanos, (slot, slotNanos) -> {
                if (slotNanos >= fromNanos) {
                    sum.add(slot);
                }
            });
        }
        sum.add(Item.OBSERVED_NANOS, (double) observedNanos(slotOf(fromNanos), nowNanos));
        return sum;
    }

    NavigableMap<Long, Tally> slotsSince(long fromNanos) {
        return slots.tailMap(slotOf(fromNanos), true);
    }

    /** Returns the sums of the calm time before this instant, or empty if it had too few requests to tell. */
    public Optional<Tally> usualBefore(long nanos) {
        Tally usual = calmSlotsBefore(slotOf(nanos));
        usual.add(olderCalm);
        return usual.requests() >= MIN_USUAL_REQUESTS ? Optional.of(usual) : Optional.empty();
    }

    /** Returns the sums since this instant, beside their usual values. The time before the first entry counts for neither. */
    public Balance balance(long fromNanos, long nowNanos) {
        Tally recent = since(fromNanos, nowNanos);
        recent.add(Item.OBSERVED_NANOS, (double) -observedNanos(slotOf(fromNanos), Math.min(firstSlotNanos, nowNanos)));
        Optional<Tally> usual =
                usualBefore(nowNanos - UNJUDGED_NANOS).filter(calm -> calm.get(Item.OBSERVED_NANOS) >= SLOT_NANOS);
        usual.ifPresent(calm -> calm.scale(recent.get(Item.OBSERVED_NANOS) / (double) calm.get(Item.OBSERVED_NANOS)));
        return new Balance(recent, usual);
    }

    /** Returns when a request last failed or was delayed, or {@link Long#MIN_VALUE} if none was. */
    long lastHurtNanos() {
        return lastHurtNanos;
    }

    /** Adds the ledger of keys that have turned out to belong to this one's pattern. */
    public void merge(Ledger other, long nowNanos) {
        other.slots.forEach((slotNanos, slot) -> slotAt(slotNanos).add(slot));
        other.older.forEach(nowNanos, (slot, slotNanos) -> older.at(slotNanos).add(slot));
        incidentSlots.addAll(other.incidentSlots);
        firstSlotNanos = Math.min(firstSlotNanos, other.firstSlotNanos);
        long sharedNanos = Math.min(olderCalm.get(Item.OBSERVED_NANOS), other.olderCalm.get(Item.OBSERVED_NANOS));
        olderCalm.add(other.olderCalm);
        olderCalm.add(Item.OBSERVED_NANOS, (double) -sharedNanos);
        lastHurtNanos = Math.max(lastHurtNanos, other.lastHurtNanos);
    }

    /** Returns a sum of each slot of the last five minutes, divided by the nanoseconds that were observed in it. */
    public Series series(ToLongFunction<Tally> sum, long nowNanos) {
        long beginNanos = slotOf(nowNanos) + SLOT_NANOS - TimeWindow.FIVE_MINUTES.nanos();
        long[] sums = LongStream.iterate(beginNanos, nanos -> nanos <= nowNanos, nanos -> nanos + SLOT_NANOS)
                .map(nanos -> sum.applyAsLong(slots.getOrDefault(nanos, new Tally())))
                .toArray();
        return coverage.averages(beginNanos, SLOT_NANOS, sums, SLOT_NANOS, nowNanos)
                .completeAt(nowNanos);
    }
}
