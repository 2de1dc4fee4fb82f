package io.ticketing.app.operations.analysis.ledger;

import io.ticketing.app.operations.analysis.series.Samples;
import io.ticketing.app.operations.analysis.series.SlidingWindow;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The distribution of some durations in each {@link TimeWindow}, for percentiles. This class is not thread-safe. */
public final class Durations {
    private final Map<TimeWindow, SlidingWindow<Samples>> micros = new EnumMap<>(TimeWindow.class);

    /** The median and the 99th percentile, each within a sixteenth of the true value, or 0 without any duration. */
    public record Percentiles(long medianNanos, long p99Nanos) {}

    /** Adds a duration to the windows that will be read. */
    public void add(long nanos, long atNanos, List<TimeWindow> windows) {
        long duration = TimeUnit.NANOSECONDS.toMicros(nanos);
        for (TimeWindow window : windows) {
            slotsOf(window).at(atNanos).add(duration);
        }
    }

    private SlidingWindow<Samples> slotsOf(TimeWindow window) {
        return micros.computeIfAbsent(window, key -> new SlidingWindow<>(key.nanos(), TimeWindow.SLOTS, Samples::new));
    }

    void merge(Durations other, long nowNanos) {
        other.micros.forEach((window, slots) -> slots.forEach(
                nowNanos, (slot, atNanos) -> slotsOf(window).at(atNanos).add(slot)));
    }

    public Percentiles in(TimeWindow window, long nowNanos) {
        return ifAnyIn(window, nowNanos).orElse(new Percentiles(0, 0));
    }

    /** Returns the percentiles of a window, or empty if it has no duration. */
    public Optional<Percentiles> ifAnyIn(TimeWindow window, long nowNanos) {
        Samples all = new Samples();
        slotsOf(window).forEach(nowNanos, (slot, _) -> all.add(slot));
        return all.count() == 0
                ? Optional.empty()
                : Optional.of(new Percentiles(
                        TimeUnit.MICROSECONDS.toNanos(all.percentile(50)),
                        TimeUnit.MICROSECONDS.toNanos(all.percentile(99))));
    }
}
