package io.ticketing.app.console.views.cluster.drills;

import io.ticketing.app.drills.results.DrillRecord;
import io.ticketing.app.drills.results.DrillResult;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import io.ticketing.app.operations.platform.words.Formats;
import java.time.Duration;
import java.util.List;

/**
 * Draws the grants over time of one drill as an area and those of a second drill as a line, aligned at the time of
 * their faults. Each drill has its own vertical scale, because only the periods without grants are compared.
 *
 * @param drills zero, one or two drills
 */
record DrillChartRenderer(ResultColumns columns, List<DrillRecord> drills) {
    private static final int TENTHS_BEFORE = 20;
    private static final int MAX_LABELS = 8;

    void draw(DrawingBuilder builder) {
        double line = 1.4 * builder.em();
        double top = (drills.size() + 0.3) * line;
        double bottom = builder.height() - line;
        int tenths = TENTHS_BEFORE
                + drills.stream()
                        .map(DrillRecord::result)
                        .mapToInt(result -> result.grantsPerTenth().size() - result.faultTenth())
                        .max()
                        .orElse(0);
        double step = builder.width() / tenths;
        for (int i = 0; i < drills.size(); i++) {
            boolean isArea = i == 0;
            double swatch = isArea ? builder.em() * 0.7 : 2;
            builder.box(
                    0,
                    (i + 0.5) * line - swatch / 2,
                    builder.em(),
                    swatch,
                    isArea ? ThemeColour.ACCENT : ThemeColour.WAITING,
                    isArea ? 0.5 : 1);
            builder.text(
                    line, (i + 0.5) * line, columns.summary(drills.get(i)), ThemeColour.TEXT, builder.width() - line);
            grants(builder, drills.get(i).result(), isArea, step, top, bottom);
        }
        builder.line(0, bottom, builder.width(), bottom, ThemeColour.LINE);
        builder.line(TENTHS_BEFORE * step, top, TENTHS_BEFORE * step, bottom, ThemeColour.ALARM, 1.5);
        if (!drills.isEmpty()) {
            DrillResult result = drills.getFirst().result();
            int origin = result.faultTenth() - TENTHS_BEFORE;
            result.beginTenths()
                    .filter(tenth -> tenth >= origin && tenth != result.faultTenth())
                    .mapToDouble(tenth -> (tenth - origin) * step)
                    .forEach(x -> builder.line(x, top, x, bottom, ThemeColour.ALARM, 1.5));
            result.undoneTenths()
                    .mapToDouble(tenth -> (tenth - origin) * step)
                    .forEach(x -> builder.line(x, top, x, bottom, ThemeColour.HELD, 1.5));
        }
        int every = 10 * Math.ceilDiv(tenths, 10 * MAX_LABELS);
        for (int tenth = 0; TENTHS_BEFORE + tenth + every / 2 < tenths; tenth += every) {
            String label = tenth == 0 ? columns.title("FAULT") : Formats.duration(Duration.ofMillis(tenth * 100L));
            builder.text(
                    Math.max(0, (TENTHS_BEFORE + tenth) * step - builder.widthOf(label) / 2),
                    bottom + line / 2,
                    label,
                    ThemeColour.MUTED);
        }
    }

    private static void grants(
            DrawingBuilder builder, DrillResult result, boolean isArea, double step, double top, double bottom) {
        int origin = result.faultTenth() - TENTHS_BEFORE;
        List<Integer> grants = result.grantsPerTenth();
        int max = grants.stream().reduce(1, Math::max);
        double before = bottom;
        for (int tenth = Math.max(0, origin); tenth < grants.size(); tenth++) {
            double left = Math.floor((tenth - origin) * step);
            double right = Math.floor((tenth + 1 - origin) * step);
            double y = bottom - (bottom - top) * grants.get(tenth) / max;
            if (isArea) {
                builder.box(left, y, right - left, bottom - y, ThemeColour.ACCENT, 0.5);
            } else {
                builder.line(left, before, right, y, ThemeColour.WAITING, 1.5);
            }
            before = y;
        }
    }
}
