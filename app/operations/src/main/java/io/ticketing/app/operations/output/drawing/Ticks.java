package io.ticketing.app.operations.output.drawing;

import java.util.ArrayList;
import java.util.List;

/** Computes the ticks of a time axis, which are placed at round times of the wall clock. */
public final class Ticks {
    private static final long[] STEPS_MILLIS = {
        1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 15_000, 30_000, 60_000, 120_000, 300_000,
        600_000, 1_800_000, 3_600_000, 7_200_000
    };

    private Ticks() {}

    /**
     * One tick on the axis.
     *
     * @param share the position on the axis, from 0 to 1
     * @param isFine whether ticks are less than a second apart, so that labels need milliseconds
     */
    public record Tick(double share, long wallMillis, boolean isFine) {}

    /**
     * Returns the ticks of an axis.
     *
     * @param lengthMillis the duration that the axis covers, greater than 0
     * @param endWallMillis the wall time at the end of the axis
     * @param max the approximate maximum number of ticks
     */
    public static List<Tick> of(long lengthMillis, long endWallMillis, int max) {
        long step = step(lengthMillis / Math.max(1, max));
        long begin = endWallMillis - lengthMillis;
        List<Tick> ticks = new ArrayList<>();
        for (long wall = Math.ceilDiv(begin, step) * step; wall <= endWallMillis; wall += step) {
            ticks.add(new Tick((wall - begin) / (double) lengthMillis, wall, step < 1_000));
        }
        return ticks;
    }

    private static long step(long minMillis) {
        for (long step : STEPS_MILLIS) {
            if (step >= minMillis) {
                return step;
            }
        }
        return STEPS_MILLIS[STEPS_MILLIS.length - 1];
    }
}
