package io.ticketing.app.insight;

import java.util.Arrays;
import java.util.List;
import org.HdrHistogram.IntCountsHistogram;
import org.jspecify.annotations.Nullable;

/** Sums the slots of a window up. Keeps its histograms for the next sum. */
final class SlotSummer {
    private static final long NANOS_PER_MICRO = 1_000L;
    private static final List<Integer> FLAT = List.copyOf(Arrays.asList(boxed(new int[Window.SLOTS])));

    private final IntCountsHistogram waits = Samples.histogram();
    private final IntCountsHistogram holds = Samples.histogram();
    private final int[] trend = new int[Window.SLOTS];
    private long waited;
    private long timeOuts;
    private long busy;
    private long expiries;
    private long handOvers;

    /**
     * The figures of a subject.
     *
     * @param tally null where it was given up, or never was
     * @param seen the part of the window that was looked at
     */
    Figures of(
            Subject subject,
            @Nullable Tally tally,
            Window window,
            long nowNanos,
            SeenPart seen,
            int waiting,
            long longestSinceNanos) {
        clear();
        if (tally != null) {
            tally.ring(window).forEach(nowNanos, this::add);
        }
        return new Figures(
                subject,
                waiting,
                longestSinceNanos,
                waited,
                percentile(waits, 50),
                percentile(waits, 99),
                holds.getTotalCount(),
                percentile(holds, 50),
                percentile(holds, 99),
                timeOuts,
                busy,
                expiries,
                handOvers,
                seen.seconds(),
                seen.of(tally == null ? FLAT : List.of(boxed(trend))));
    }

    private void clear() {
        waits.reset();
        holds.reset();
        Arrays.fill(trend, 0);
        waited = 0;
        timeOuts = 0;
        busy = 0;
        expiries = 0;
        handOvers = 0;
    }

    private void add(int place, Slot slot) {
        slot.waits.addTo(waits);
        slot.holds.addTo(holds);
        trend[place] = slot.mostWaiting;
        waited += slot.waited;
        timeOuts += slot.timeOuts;
        busy += slot.busy;
        expiries += slot.expiries;
        handOvers += slot.handOvers;
    }

    private static long percentile(IntCountsHistogram of, double percent) {
        return of.getTotalCount() == 0 ? 0 : of.getValueAtPercentile(percent) * NANOS_PER_MICRO;
    }

    private static Integer[] boxed(int[] values) {
        return Arrays.stream(values).boxed().toArray(Integer[]::new);
    }
}
