package io.ticketing.app.operations.analysis.series;

import io.ticketing.app.operations.output.drawing.LineChart;
import io.ticketing.app.operations.output.export.ClockMapping;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A time series with one value per slot. Slots are consecutive time intervals of equal length. Instances are immutable.
 *
 * @param fromNanos the start of the first slot, from the local monotonic clock
 * @param values the average of each slot, oldest first. The last slot may be incomplete, and unobserved slots are NaN
 */
public record Series(long fromNanos, long slotNanos, List<Double> values) {
    /** A series without values. */
    public static final Series NONE = new Series(0, 1, List.of());

    /** Returns the start of the time interval with this index, from the local monotonic clock. */
    public long nanosAt(int slot) {
        return fromNanos + slot * slotNanos;
    }

    /** Returns this series without the time intervals that end after this instant. */
    public Series completeAt(long nowNanos) {
        int complete = Math.clamp(Math.floorDiv(nowNanos - fromNanos, slotNanos), 0, values.size());
        return new Series(fromNanos, slotNanos, values.subList(0, complete));
    }

    /** Returns the number of time intervals before the first one that was observed. */
    public int unobservedAtStart() {
        return (int) values.stream().takeWhile(value -> value.isNaN()).count();
    }

    /** Returns the highest value that is not NaN, or 0 if there is none. */
    public double highest() {
        return values.stream().filter(value -> !value.isNaN()).reduce(0.0, Math::max);
    }

    /** Computes a new value from each slot and its value. */
    public interface Mapping {
        double apply(int slot, double value);
    }

    /** Returns a series with the same time intervals and other values. */
    public Series map(Mapping mapping) {
        return new Series(
                fromNanos,
                slotNanos,
                IntStream.range(0, values.size())
                        .mapToObj(slot -> mapping.apply(slot, values.get(slot)))
                        .toList());
    }

    /** Returns the sum of this series and another one that has the same time intervals. */
    public Series plus(Series other) {
        if (values.isEmpty()) {
            return other;
        }
        List<Double> shared = values.subList(0, Math.min(values.size(), other.values.size()));
        return new Series(fromNanos, slotNanos, shared).map((slot, value) -> value + other.values.get(slot));
    }

    /**
     * Converts the series to chart samples. Each value is placed at the end of its time interval, but no later than
     * now.
     */
    public List<LineChart.Sample> samples(ClockMapping now) {
        return IntStream.range(0, values.size())
                .mapToObj(slot -> new LineChart.Sample(
                        now.wallMillisAt(Math.min(now.nowNanos(), nanosAt(slot + 1))), values.get(slot)))
                .toList();
    }
}
