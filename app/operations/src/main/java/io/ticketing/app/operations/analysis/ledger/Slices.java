package io.ticketing.app.operations.analysis.ledger;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Some slices of one ledger's time, each with its sums. Times are from the local monotonic clock.
 *
 * @param byStart the slices; those in which nothing happened are missing
 */
record Slices(Ledger ledger, long sliceNanos, NavigableMap<Long, Tally> byStart, long nowNanos) {
    static Slices ofSlots(Ledger ledger, long fromNanos, long nowNanos) {
        return new Slices(ledger, Ledger.SLOT_NANOS, ledger.slotsSince(fromNanos), nowNanos);
    }

    static Slices of(Ledger ledger, long sliceNanos, long fromNanos, long toNanos) {
        return new Slices(ledger, sliceNanos, ledger.slices(sliceNanos, fromNanos, toNanos), toNanos);
    }

    Slices where(Predicate<Tally> test) {
        NavigableMap<Long, Tally> some = new TreeMap<>(byStart);
        some.values().removeIf(test.negate());
        return new Slices(ledger, sliceNanos, some, nowNanos);
    }

    Slices between(long fromNanos, long toNanos) {
        return new Slices(ledger, sliceNanos, byStart.subMap(fromNanos, true, toNanos, false), nowNanos);
    }

    int size() {
        return byStart.size();
    }

    boolean isEmpty() {
        return byStart.isEmpty();
    }

    long beginNanos() {
        return byStart.firstKey();
    }

    long endNanos() {
        return byStart.lastKey() + sliceNanos;
    }

    Tally sum() {
        return Tally.sum(byStart.values());
    }

    /** Returns the sums from the first slice until now, with the time between the slices. */
    Tally sumUntilNow() {
        return ledger.since(beginNanos(), nowNanos);
    }

    /** Returns the sums from the first slice to the last, with the time between them. */
    Tally sumUntilLast() {
        return of(ledger, sliceNanos, beginNanos(), endNanos()).sum();
    }

    /** Returns the observed time from the start of the first slice to that of the last. */
    long spanNanos() {
        return ledger.observedNanos(beginNanos(), byStart.lastKey());
    }

    /** Returns the longest time from the start of one slice to that of the next, or 0. */
    long longestStepNanos() {
        return byStart.keySet().stream()
                .skip(1)
                .mapToLong(nanos -> nanos - byStart.lowerKey(nanos))
                .max()
                .orElse(0);
    }

    /**
     * Leaves out the first slices if they are chance. They are if a longer pause than the rest has follows them, and if
     * together they have at most half as much as one of the rest.
     */
    Slices withoutPrelude(ToLongFunction<Tally> amount) {
        long total = amount.applyAsLong(sum());
        long before = 0;
        int rest = size();
        long fromNanos = beginNanos();
        long previousNanos = fromNanos;
        for (Map.Entry<Long, Tally> slice : byStart.entrySet()) {
            long nanos = slice.getKey();
            if (rest > 1
                    && nanos - previousNanos > (byStart.lastKey() - nanos) / (rest - 1)
                    && 2 * before <= (total - before) / rest) {
                fromNanos = nanos;
            }
            before += amount.applyAsLong(slice.getValue());
            previousNanos = nanos;
            rest--;
        }
        return between(fromNanos, endNanos());
    }

    /** Returns the start of the first slot that has a fair part of the first slice's amount. */
    long onsetNanos(ToLongFunction<Tally> amount) {
        long first = amount.applyAsLong(byStart.firstEntry().getValue());
        Slices slots = ofSlots(ledger, beginNanos(), nowNanos)
                .between(beginNanos(), beginNanos() + sliceNanos)
                .where(slot -> Limit.FAR_BEYOND * amount.applyAsLong(slot) >= first);
        return slots.isEmpty() ? beginNanos() : slots.beginNanos();
    }

    /** Returns whether there are so many, and they still come. They have ended after three times their mean step. */
    boolean goOn(int atLeast) {
        return size() >= atLeast
                && ledger.observedNanos(byStart.lastKey(), nowNanos)
                        <= 3 * (byStart.lastKey() - beginNanos()) / (size() - 1);
    }

    /** Returns whether so many are three of every four in a row, which a short stall now and then does not cause. */
    boolean areClose(int atLeast) {
        long spanNanos = atLeast * 4 / 3 * sliceNanos;
        return byStart.keySet().stream()
                .anyMatch(nanos -> between(nanos, nanos + spanNanos).size() >= atLeast);
    }
}
