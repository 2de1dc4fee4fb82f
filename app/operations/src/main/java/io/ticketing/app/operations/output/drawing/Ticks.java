package io.ticketing.app.operations.output.drawing;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Computes the ticks of a time axis, which are placed at round times of the wall clock. */
public final class Ticks {
    private static final long[] STEPS_MILLIS = {
        1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 15_000, 30_000, 60_000, 120_000, 300_000,
        600_000, 1_800_000, 3_600_000, 7_200_000
    };

    private static final int DAY_HOURS = 24;
    private static final long HOUR_MILLIS = 3_600_000;
    private static final int[] CALENDAR_STEPS_HOURS = {1, 2, 3, 6, 12, 24, 48, 72, 120, 168, 240, 360};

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

    /** Returns the ticks of an axis of days or weeks. They are at whole hours or midnights of this time zone. */
    static List<Tick> ofCalendar(long fromMillis, long untilMillis, double max, ZoneId zone) {
        double length = (double) (untilMillis - fromMillis);
        int stepHours = IntStream.of(CALENDAR_STEPS_HOURS)
                .filter(hours -> hours * HOUR_MILLIS >= length / max)
                .findFirst()
                .orElse(CALENDAR_STEPS_HOURS[CALENDAR_STEPS_HOURS.length - 1]);
        return dayOf(fromMillis, zone)
                .datesUntil(dayOf(untilMillis, zone).plusDays(1))
                .filter(day -> day.toEpochDay() % Math.max(1, stepHours / DAY_HOURS) == 0)
                .flatMap(day -> IntStream.iterate(0, hour -> hour < DAY_HOURS, hour -> hour + stepHours)
                        .mapToObj(hour -> day.atTime(hour, 0).atZone(zone)))
                .map(time -> time.toInstant().toEpochMilli())
                .filter(wall -> wall >= fromMillis && wall <= untilMillis)
                .distinct()
                .map(wall -> new Tick((wall - fromMillis) / length, wall, false))
                .toList();
    }

    static boolean beginsDay(long wallMillis, ZoneId zone) {
        return dayOf(wallMillis, zone).isAfter(dayOf(wallMillis - 1, zone));
    }

    private static LocalDate dayOf(long wallMillis, ZoneId zone) {
        return LocalDate.ofInstant(Instant.ofEpochMilli(wallMillis), zone);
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
