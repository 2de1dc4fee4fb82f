package io.ticketing.app.drawing;

import java.util.ArrayList;
import java.util.List;

/** Where an axis of time has its marks: at round times of the wall clock. */
public final class Ticks {
    private static final long[] STEPS_MILLIS = {
        1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 15_000, 30_000, 60_000, 120_000, 300_000,
        600_000, 1_800_000, 3_600_000, 7_200_000
    };

    private Ticks() {}

    /**
     * A mark.
     *
     * @param share where, from 0 to 1
     * @param isFine whether milliseconds tell it from the next
     */
    public record Tick(double share, long wallMillis, boolean isFine) {}

    /** About so many marks over a time of this length, above 0, whose end the wall clock shows as this. */
    public static List<Tick> of(long lengthMillis, long endWallMillis, int most) {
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
