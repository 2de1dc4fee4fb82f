package io.ticketing.app.operations.analysis.ledger;

import io.ticketing.app.operations.analysis.series.Coverage;
import io.ticketing.app.operations.analysis.series.Series;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.observer.proto.UsualEntry;
import io.ticketing.observer.proto.UsualTraffic;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjIntConsumer;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The figures of one key, one pattern, one host or the whole server over time. It keeps the last minutes in slots of
 * five seconds, and the rest of the last hour by the minute. What is usual is learned only from slots without
 * harm, so that long harm never becomes the usual. The {@linkplain #usualFailureShare share of failures} is the
 * exception.
 *
 * <p>Times are from the local monotonic clock. This class is not thread-safe.
 */
public final class Ledger {
    public static final long SLOT_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** The newest slots are not usual yet, because harm that began in them may not have been noticed. */
    static final long UNJUDGED_NANOS = 6 * SLOT_NANOS;

    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final long MINUTE = TimeWindow.MINUTE.nanos();

    /** Fewer calm requests are too small a sample to compare with. */
    private static final int MIN_USUAL_REQUESTS = 10;

    /** Holds that are this much longer than all calm ones before them may be the start of a creeping slowdown. */
    private static final double CREEP_FACTOR = 1.1;

    private final Coverage coverage;
    private final long detailedNanos;
    private final NavigableMap<Long, Tally> slots = new TreeMap<>();
    private final NavigableMap<Long, Tally> minutes = new TreeMap<>();
    private final NavigableSet<Long> unusualSlots = new TreeSet<>();
    private final UsualFailures usualFailures = new UsualFailures();
    private final Tally total = new Tally();
    private final Durations waits = new Durations();
    private final Durations holds = new Durations();
    private Tally olderCalm = new Tally();
    private @Nullable Tally lastSlot;
    private long lastSlotNanos;
    private long detailedFromNanos = Long.MAX_VALUE;
    private long firstSlotNanos = Long.MAX_VALUE;
    private long lastHurtNanos = Long.MIN_VALUE;

    /** The slots that begin in this period are left out of the calm time, because a journal's entry stands for them. */
    private LearnedPeriod learned = LearnedPeriod.NONE;

    /** Creates a ledger that keeps five minutes in detail. */
    public Ledger(Coverage coverage) {
        this(coverage, TimeWindow.FIVE_MINUTES);
    }

    public Ledger(Coverage coverage, TimeWindow detailed) {
        this.coverage = coverage;
        this.detailedNanos = detailed.nanos() + SLOT_NANOS;
    }

    /** Returns the start of the slot that contains an instant. */
    public static long slotOf(long nanos) {
        return floor(nanos, SLOT_NANOS);
    }

    static long floor(long nanos, long stepNanos) {
        return Math.floorDiv(nanos, stepNanos) * stepNanos;
    }

    public void add(Item item, long amount, long atNanos) {
        slotAt(atNanos).add(item, (double) amount);
        total.add(item, (double) amount);
        if (item == Item.DELAYS || item == Item.TIMEOUTS || item == Item.BUSY) {
            lastHurtNanos = Math.max(lastHurtNanos, atNanos);
        }
    }

    /** Books an amount that only {@link Tally#withHands} counts. */
    public void addByHand(Item item, long amount, long atNanos) {
        slotAt(atNanos).addByHand(item, (double) amount);
        total.addByHand(item, (double) amount);
    }

    /**
     * Books an amount that has lasted for a period. A sum gets it multiplied by the time in each slot. A period that
     * runs backwards takes back what was booked for it.
     */
    public void spread(Item item, double amount, long fromNanos, long toNanos) {
        double signed = toNanos < fromNanos ? -amount : amount;
        forEachSlot(Math.min(fromNanos, toNanos), Math.max(fromNanos, toNanos), (slot, beginNanos, endNanos) -> {
            double part = item.isSum() ? signed * (endNanos - beginNanos) : signed;
            slot.add(item, part);
            total.add(item, part);
        });
    }

    /** Books the age that a wait has reached in each slot of a period. */
    public void spreadAge(long sinceNanos, long fromNanos, long toNanos) {
        forEachSlot(
                fromNanos,
                toNanos,
                (slot, _, endNanos) -> slot.add(Item.LONGEST_WAIT_NANOS, (double) (endNanos - sinceNanos)));
    }

    private interface Overlap {
        void accept(Tally slot, long beginNanos, long endNanos);
    }

    private void forEachSlot(long fromNanos, long toNanos, Overlap overlap) {
        long atNanos = Math.max(Math.max(fromNanos, coverage.fromNanos(toNanos)), toNanos - TimeWindow.HOUR.nanos());
        while (atNanos < toNanos) {
            long endNanos = Math.min(toNanos, slotOf(atNanos) + SLOT_NANOS);
            overlap.accept(slotAt(atNanos), atNanos, endNanos);
            atNanos = endNanos;
        }
    }

    private Tally slotAt(long nanos) {
        if (lastSlot == null || nanos < lastSlotNanos || nanos >= lastSlotNanos + SLOT_NANOS) {
            long slotNanos = slotOf(nanos);
            firstSlotNanos = Math.min(firstSlotNanos, slotNanos);
            if (!slots.isEmpty() && slotNanos < slots.lastKey() - detailedNanos) {
                return minuteAt(nanos);
            }
            detailedFromNanos = Math.min(detailedFromNanos, slotNanos);
            condenseBefore(slotNanos - detailedNanos);
            lastSlotNanos = slotNanos;
            lastSlot = slots.computeIfAbsent(slotNanos, _ -> new Tally());
        }
        return lastSlot;
    }

    private Tally minuteAt(long nanos) {
        return minutes.computeIfAbsent(floor(nanos, MINUTE), _ -> new Tally());
    }

    private void condenseBefore(long nanos) {
        if (nanos <= detailedFromNanos) {
            return;
        }
        olderCalm.add(calmSlotsBefore(nanos));
        // Older calm time fades, so that the usual follows the last hour or so.
        olderCalm.scale(Math.min(
                1, TimeWindow.HOUR.nanos() / (double) Math.max(1, olderCalm.get(Item.OBSERVED_NANOS))));
        while (!slots.isEmpty() && slots.firstKey() < nanos) {
            Map.Entry<Long, Tally> oldest = slots.pollFirstEntry();
            minuteAt(oldest.getKey()).add(oldest.getValue());
            usualFailures.learn(oldest.getKey(), oldest.getValue());
        }
        minutes.headMap(nanos + detailedNanos - TimeWindow.HOUR.nanos() - MINUTE)
                .clear();
        unusualSlots.headSet(nanos).clear();
        detailedFromNanos = nanos;
    }

    private Tally calmSlotsBefore(long nanos) {
        Tally calm = new Tally();
        slots.headMap(nanos).forEach((slotNanos, slot) -> {
            if (!unusualSlots.contains(slotNanos) && !learned.contains(slotNanos)) {
                calm.add(slot);
            }
        });
        long fromNanos = Math.min(detailedFromNanos, nanos);
        long learnedFromNanos = Math.clamp(learned.sinceNanos(), fromNanos, nanos);
        long observedNanos = observedNanos(fromNanos, nanos)
                - observedNanos(learnedFromNanos, Math.clamp(learned.untilNanos(), learnedFromNanos, nanos));
        long unusual = unusualSlots.headSet(nanos).stream()
                .filter(slotNanos -> !learned.contains(slotNanos))
                .count();
        calm.add(Item.OBSERVED_NANOS, (double) Math.max(0, observedNanos - unusual * SLOT_NANOS));
        return calm;
    }

    long observedNanos(long fromNanos, long toNanos) {
        return coverage.observedNanos(Math.max(fromNanos, coverage.fromNanos(toNanos)), toNanos);
    }

    /** Keeps a period out of what is usual, together with the time before it in which the holds were already growing. */
    public void markUnusual(long fromNanos, long toNanos) {
        var _ = slotAt(toNanos);
        long beginNanos = slotOf(Math.max(fromNanos, detailedFromNanos));
        for (var slot = slots.lowerEntry(beginNanos);
                slot != null && !unusualSlots.contains(slot.getKey()) && isCreeping(slot.getValue(), slot.getKey());
                slot = slots.lowerEntry(beginNanos)) {
            beginNanos = slot.getKey();
        }
        for (long slotNanos = beginNanos; slotNanos <= toNanos; slotNanos += SLOT_NANOS) {
            unusualSlots.add(slotNanos);
        }
    }

    /** Keeps the slots up to this instant out of the {@linkplain #usualFailureShare usual share of failures}. */
    public void markIncident(long nowNanos) {
        usualFailures.skipUntil(nowNanos);
    }

    /**
     * Returns the share of requests that failed outside incidents, before the time that is kept in detail. No minute counts with more than 5 %.
     * The result is from 0 to 1, and errs on the high side while there were few requests.
     */
    public double usualFailureShare() {
        return usualFailures.highestLikelyShare();
    }

    private boolean isCreeping(Tally slot, long slotNanos) {
        return usualBefore(slotNanos)
                .filter(usual -> slot.meanHoldNanos() > CREEP_FACTOR * usual.meanHoldNanos())
                .isPresent();
    }

    /** Returns the sums from the slot that contains {@code fromNanos} until now. At most an hour is kept. */
    public Tally since(long fromNanos, long nowNanos) {
        Tally sum = Tally.sum(slotsSince(fromNanos).values());
        if (fromNanos < detailedFromNanos) {
            minutes.tailMap(floor(fromNanos, MINUTE)).values().forEach(sum::add);
        }
        long keptFromNanos = slotOf(Math.max(fromNanos, nowNanos - TimeWindow.HOUR.nanos()));
        sum.add(Item.OBSERVED_NANOS, (double) observedNanos(keptFromNanos, nowNanos));
        return sum;
    }

    /** Returns the sums of all time. They are for comparing with an earlier result, and leave out merged ledgers. */
    public Tally total() {
        return Tally.sum(List.of(total));
    }

    /**
     * Returns the sums of a period in slices of whole slots, by their start. Slices without an entry are left out. Only
     * slices of whole minutes reach back further than the slots do.
     */
    public NavigableMap<Long, Tally> slices(long sliceNanos, long fromNanos, long toNanos) {
        NavigableMap<Long, Tally> slices = new TreeMap<>();
        for (var part : sliceNanos % MINUTE == 0 ? List.of(minutes, slots) : List.of(slots)) {
            part.subMap(fromNanos, toNanos)
                    .forEach((nanos, slot) -> slices.computeIfAbsent(floor(nanos, sliceNanos), _ -> new Tally())
                            .add(slot));
        }
        return slices;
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

    /** Returns whether the last seconds were kept out of what is usual. */
    public boolean isUnusualAt(long nowNanos) {
        return unusualSlots.ceiling(nowNanos - UNJUDGED_NANOS) != null;
    }

    /** Returns the calm time for the journal. The more there is, the more of the newest it can spare, which may yet prove harmful. */
    public Optional<UsualTraffic> calmForJournal(ClockMapping clock, long nowNanos) {
        long calmNanos =
                usualBefore(nowNanos).map(calm -> calm.get(Item.OBSERVED_NANOS)).orElse(0L);
        long untilNanos = slotOf(nowNanos - Math.clamp(calmNanos / 2, UNJUDGED_NANOS, Bar.WINDOW_NANOS));
        return usualBefore(untilNanos)
                .map(calm -> UsualTraffic.newBuilder()
                        .putAllSums(calm.named())
                        .setUntilMillis(
                                clock.wallMillisAt(Math.max(untilNanos - 1, Math.min(learned.untilNanos(), nowNanos))))
                        .build());
    }

    /** Starts from the calm time of some patterns or keys in the journal, unless more of it was seen here. */
    public void recallCalm(List<UsualTraffic> parts, LearnedPeriod period) {
        Tally calm = new Tally();
        parts.forEach(part -> addBeside(calm, Tally.ofNamed(part.getSumsMap())));
        if (calm.requests() >= MIN_USUAL_REQUESTS
                && calm.get(Item.OBSERVED_NANOS) >= olderCalm.get(Item.OBSERVED_NANOS)) {
            olderCalm = calm;
            learned = new LearnedPeriod(slotOf(period.sinceNanos()), period.untilNanos());
        }
    }

    public void writeFailures(UsualEntry.Builder entry) {
        entry.setFailures(usualFailures.allFailures()).setRequests(usualFailures.allRequests());
    }

    /** Starts from the usual share of failures in the journal, unless more requests were seen here. */
    public void recallFailures(List<UsualEntry> entries, LearnedPeriod period) {
        usualFailures.recall(
                entries.stream()
                        .mapToDouble(one -> Plausible.sum(one.getFailures()))
                        .sum(),
                entries.stream()
                        .mapToDouble(one -> Plausible.sum(one.getRequests()))
                        .sum(),
                // The writer had learned only from the slots that it no longer kept in detail.
                new LearnedPeriod(slotOf(period.sinceNanos()), period.untilNanos() - detailedNanos));
    }

    /** Returns the sums since this instant, beside their usual values. The time before the first entry counts for neither. */
    public Balance balance(long fromNanos, long nowNanos) {
        Tally recent = since(fromNanos, nowNanos);
        recent.add(Item.OBSERVED_NANOS, (double) -observedNanos(slotOf(fromNanos), Math.min(firstSlotNanos, nowNanos)));
        Optional<Tally> usual =
                usualBefore(nowNanos - UNJUDGED_NANOS).filter(calm -> calm.get(Item.OBSERVED_NANOS) >= SLOT_NANOS);
        Optional<Tally> yardstick = usual.map(Tally::withUnseenWaits);
        Stream.concat(usual.stream(), yardstick.stream())
                .forEach(calm -> calm.scale(recent.get(Item.OBSERVED_NANOS) / (double) calm.get(Item.OBSERVED_NANOS)));
        return new Balance(recent, usual, yardstick);
    }

    /** Returns when a request last failed or was delayed, or {@link Long#MIN_VALUE} if none was. */
    public long lastHurtNanos() {
        return lastHurtNanos;
    }

    /** Returns the first slot from this instant on in which a request failed or was delayed, or {@link Long#MAX_VALUE}. */
    public long firstHurtNanos(long fromNanos) {
        return slotsSince(fromNanos).entrySet().stream()
                .filter(slot ->
                        slot.getValue().failures() > 0 || slot.getValue().has(Item.DELAYS))
                .mapToLong(Map.Entry::getKey)
                .findFirst()
                .orElse(Long.MAX_VALUE);
    }

    /** Returns how long the requests waited. A grant without a wait counts as 0, and a standby's wait does not count. */
    public Durations waits() {
        return waits;
    }

    /** Returns the durations of the holds that count as {@link Item#RELEASES}, with those that were taken by hand. */
    public Durations holds() {
        return holds;
    }

    /** Adds the ledger of keys that have turned out to belong to this one's pattern. */
    public void merge(Ledger other, long nowNanos) {
        other.slots.forEach((slotNanos, slot) -> slotAt(slotNanos).add(slot));
        other.minutes.forEach((minuteNanos, minute) -> minuteAt(minuteNanos).add(minute));
        waits.merge(other.waits, nowNanos);
        holds.merge(other.holds, nowNanos);
        unusualSlots.addAll(other.unusualSlots);
        firstSlotNanos = Math.min(firstSlotNanos, other.firstSlotNanos);
        addBeside(olderCalm, other.olderCalm);
        learned = learned.and(other.learned);
        usualFailures.merge(other.usualFailures);
        lastHurtNanos = Math.max(lastHurtNanos, other.lastHurtNanos);
    }

    /** Adds the sums of other keys in the same time. */
    private static void addBeside(Tally sums, Tally other) {
        long sharedNanos = Math.min(sums.get(Item.OBSERVED_NANOS), other.get(Item.OBSERVED_NANOS));
        sums.add(other);
        sums.add(Item.OBSERVED_NANOS, (double) -sharedNanos);
    }

    /** Returns how much of a sum there was per second, in each slot of a window. */
    public Series rates(ToLongFunction<Tally> count, TimeWindow window, long nowNanos) {
        return averages(slot -> count.applyAsLong(slot) * SECOND, window, nowNanos);
    }

    /** Returns the mean number of waiting requests in each slot of a window. */
    public Series waiters(TimeWindow window, long nowNanos) {
        return averages(slot -> slot.get(Item.WAITED_NANOS), window, nowNanos);
    }

    /** Divides a sum of durations by the observed time, in each slot of a window. */
    public Series averages(ToLongFunction<Tally> nanos, TimeWindow window, long nowNanos) {
        long stepNanos = stepOf(window);
        long beginNanos = floor(nowNanos, stepNanos) + stepNanos - window.nanos();
        // A rate would fluctuate in a slot of which less than a second has passed.
        long[] sums = new long[(int) ((nowNanos - SECOND - beginNanos) / stepNanos) + 1];
        forEachSince(beginNanos, stepNanos, sums.length, (slot, step) -> sums[step] += nanos.applyAsLong(slot));
        return coverage.averages(beginNanos, stepNanos, sums, SECOND, nowNanos);
    }

    /** Returns an item that is a highest duration, in seconds, for each slot of a window. */
    public Series longest(Item nanos, TimeWindow window, long nowNanos) {
        Series observed = averages(_ -> 0, window, nowNanos);
        int steps = observed.values().size();
        long[] highest = highest(nanos, observed.fromNanos(), observed.slotNanos(), steps);
        return observed.map((slot, zero) -> zero + highest[slot] / (double) SECOND);
    }

    /** Returns an item that is a highest value, for some steps of time that are each a whole number of slots. */
    public long[] highest(Item item, long beginNanos, long stepNanos, int steps) {
        long[] highest = new long[steps];
        forEachSince(
                beginNanos, stepNanos, steps, (slot, step) -> highest[step] = Math.max(highest[step], slot.get(item)));
        return highest;
    }

    private long stepOf(TimeWindow window) {
        return window.nanos() < detailedNanos ? SLOT_NANOS : MINUTE;
    }

    private void forEachSince(long beginNanos, long stepNanos, int steps, ObjIntConsumer<Tally> read) {
        for (NavigableMap<Long, Tally> part : List.of(minutes, slots)) {
            part.subMap(beginNanos, beginNanos + steps * stepNanos)
                    .forEach((nanos, slot) -> read.accept(slot, (int) ((nanos - beginNanos) / stepNanos)));
        }
    }
}
