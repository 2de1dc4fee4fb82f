package io.ticketing.app.operations.analysis.statistics.contention;

import io.ticketing.app.operations.analysis.locks.WaiterGroup;
import io.ticketing.app.operations.analysis.series.Coverage;
import io.ticketing.app.operations.analysis.series.Series;
import io.ticketing.app.operations.analysis.series.SlidingWindow;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Accumulates the waiting time for one row of the heat map in 60 time intervals (slots), and remembers the key with the
 * most waiting in each interval.
 */
final class HeatRow {
    static final int SLOTS = 60;

    private final SlidingWindow<Slot> slots;
    private final long slotNanos;
    private final Key example;
    private KeyPattern pattern;

    private static final class Slot {
        long nanos;

        @Nullable
        Key hottest;

        long hottestNanos;

        void add(long moreNanos, @Nullable Key key, long keyNanos) {
            nanos += moreNanos;
            if (Objects.equals(key, hottest)) {
                hottestNanos += keyNanos;
            } else if (keyNanos > hottestNanos) {
                hottest = key;
                hottestNanos = keyNanos;
            }
        }
    }

    HeatRow(TimeWindow window, Key example, KeyPattern pattern) {
        this.example = example;
        this.pattern = pattern;
        this.slotNanos = window.nanos() / SLOTS;
        this.slots = new SlidingWindow<>(window.nanos(), SLOTS, Slot::new);
    }

    /** Returns one of the row's keys, from which its pattern can be found again after patterns have merged. */
    Key example() {
        return example;
    }

    KeyPattern pattern() {
        return pattern;
    }

    void moveTo(KeyPattern next) {
        pattern = next;
    }

    /** Adds the time that these waiters have waited until {@code toNanos}, excluding time before observation began. */
    void add(WaiterGroup group, long toNanos, Coverage coverage) {
        slots.spread(
                Math.max(group.fromNanos(), coverage.fromNanos(toNanos)),
                toNanos,
                (slot, nanos) -> slot.add(group.count() * nanos, group.key(), group.count() * nanos));
    }

    void add(HeatRow other, long nowNanos) {
        other.slots.forEach(nowNanos, (slot, at) -> slots.at(at).add(slot.nanos, slot.hottest, slot.hottestNanos));
    }

    long totalNanos(long nowNanos) {
        long[] total = {0};
        slots.forEach(nowNanos, (slot, _) -> total[0] += slot.nanos);
        return total[0];
    }

    /** Returns the average number of waiters in the interval that contains this time. */
    double waitersAt(long nanos) {
        return slots.at(nanos).nanos / (double) slotNanos;
    }

    Series waiters(Coverage coverage, long nowNanos) {
        long[] sums = begun(nowNanos).mapToLong(slot -> slot.nanos).toArray();
        return coverage.averages(slots.beginNanos(nowNanos), slotNanos, sums, 0, nowNanos);
    }

    List<Optional<Key>> hottest(long nowNanos) {
        return begun(nowNanos).map(slot -> Optional.ofNullable(slot.hottest)).toList();
    }

    /** Returns the time intervals of this row, omitting the last one if no time has passed in it yet. */
    private Stream<Slot> begun(long nowNanos) {
        return slots.upTo(nowNanos).stream().limit(Math.ceilDiv(nowNanos - slots.beginNanos(nowNanos), slotNanos));
    }
}
