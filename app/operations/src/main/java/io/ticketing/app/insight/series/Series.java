package io.ticketing.app.insight.series;

import io.ticketing.app.drawing.LineChart;
import io.ticketing.app.export.Instants;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A figure over time, in slots of equal length. Immutable.
 *
 * @param fromNanos local monotonic instant at which the first slot begins
 * @param values the average of each slot, the oldest first, the last of a slot that may still be filling; NaN for time that was not observed
 */
public record Series(long fromNanos, long slotNanos, List<Double> values) {
    /** Without any slot. */
    public static final Series NONE = new Series(0, 1, List.of());

    /** Local monotonic instant at which this slot begins. */
    public long nanosAt(int slot) {
        return fromNanos + slot * slotNanos;
    }

    /** The highest value that is known; 0 without any. */
    public double highest() {
        return values.stream().filter(value -> !value.isNaN()).reduce(0.0, Math::max);
    }

    /** Returns the sum of this series and another one that has the same slots. */
    public Series plus(Series other) {
        if (values.isEmpty()) {
            return other;
        }
        return new Series(
                fromNanos,
                slotNanos,
                IntStream.range(0, Math.min(values.size(), other.values.size()))
                        .mapToObj(slot -> values.get(slot) + other.values.get(slot))
                        .toList());
    }

    /** For a chart: each average at the end of its slot, the last one no later than now. */
    public List<LineChart.Sample> samples(Instants now) {
        return IntStream.range(0, values.size())
                .mapToObj(slot -> new LineChart.Sample(
                        now.wallMillisAt(Math.min(now.nowNanos(), nanosAt(slot + 1))), values.get(slot)))
                .toList();
    }
}
