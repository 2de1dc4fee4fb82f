package io.ticketing.app.ui.timeline;

import java.util.ArrayList;
import java.util.List;

/** Where the axis has its marks: at round times of the server's wall clock. */
final class Ticks {
    private static final long[] STEPS_MILLIS = {
        1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 15_000, 30_000, 60_000, 120_000, 300_000,
        600_000, 1_800_000, 3_600_000, 7_200_000
    };
    private static final long NANOS_PER_MILLI = 1_000_000L;

    private Ticks() {}

    /**
     * A mark.
     *
     * @param share where, from 0 to 1
     * @param isFine whether milliseconds tell it from the next
     */
    record Tick(double share, long wallMillis, boolean isFine) {}

    /** At most so many marks over this span, whose end the wall clock shows as this. */
    static List<Tick> of(Span span, long endWallMillis, int most) {
        long lengthMillis = span.lengthNanos() / NANOS_PER_MILLI;
        long step = step(lengthMillis / Math.max(1, most));
        long begin = endWallMillis - lengthMillis;
        List<Tick> ticks = new ArrayList<>();
        for (long wall = Math.ceilDiv(begin, step) * step; wall <= endWallMillis; wall += step) {
            ticks.add(new Tick((wall - begin) / (double) lengthMillis, wall, step < 1_000));
        }
        return ticks;
    }

    private static long step(long leastMillis) {
        for (long step : STEPS_MILLIS) {
            if (step >= leastMillis) {
                return step;
            }
        }
        return STEPS_MILLIS[STEPS_MILLIS.length - 1];
    }
}
