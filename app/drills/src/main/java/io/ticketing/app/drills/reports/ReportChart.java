package io.ticketing.app.drills.reports;

import io.ticketing.app.drills.results.DrillResult;
import io.ticketing.app.operations.output.drawing.Drawing;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import io.ticketing.app.operations.platform.words.Formats;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * Draws the chart of a drill's report: a bar for the grants in each tenth of a second, the outage as a shaded area, and
 * lines where the fault began and where it was undone. Sizes are in pixels.
 */
final class ReportChart {
    private static final double WIDTH = 900;
    private static final double FONT_SIZE = 13;
    private static final double LABEL_HEIGHT = 20;
    private static final double PLOT_HEIGHT = 120;
    private static final double BASELINE = LABEL_HEIGHT + PLOT_HEIGHT;
    private static final double MAX_BAR_HEIGHT = 110;
    private static final double BAR_TENTHS = 0.8;
    private static final double MARKER_WIDTH = 2;
    private static final double OUTAGE_OPACITY = 0.15;
    private static final int MAX_AXIS_LABELS = 10;

    private final DrillResult result;
    private final DrillReportFormatter formatter;
    private final List<Integer> grants;

    ReportChart(DrillResult result, DrillReportFormatter formatter) {
        this.result = result;
        this.formatter = formatter;
        this.grants = result.grantsPerTenth();
    }

    /** Returns the number of grants that the highest bar represents, which is at least 1. */
    int peak() {
        return Math.max(1, Collections.max(grants));
    }

    Drawing draw() {
        DrawingBuilder builder = new DrawingBuilder(WIDTH, BASELINE + LABEL_HEIGHT, FONT_SIZE);
        drawBars(builder);
        result.firstGrantMillis().ifPresent(endMillis -> drawOutage(builder, endMillis));
        result.beginTenths().forEach(tenth -> drawMarker(builder, tenth, ThemeColour.ALARM));
        result.undoneTenths().forEach(tenth -> drawMarker(builder, tenth, ThemeColour.HELD));
        drawAxis(builder);
        return builder.build();
    }

    private void drawBars(DrawingBuilder builder) {
        double heightPerGrant = MAX_BAR_HEIGHT / peak();
        for (int tenth = 0; tenth < grants.size(); tenth++) {
            double height = grants.get(tenth) * heightPerGrant;
            builder.box(pixels(tenth), BASELINE - height, pixels(BAR_TENTHS), height, ThemeColour.ACCENT);
        }
    }

    private void drawOutage(DrawingBuilder builder, long endMillis) {
        double left = pixels(result.faultTenth() + (endMillis - result.outageMillis()) / 100);
        builder.box(
                left,
                LABEL_HEIGHT,
                pixels(result.outageMillis() / 100),
                PLOT_HEIGHT,
                ThemeColour.ALARM,
                OUTAGE_OPACITY);
        builder.text(left, LABEL_HEIGHT / 2, formatter.millis(result.outageMillis()), ThemeColour.ALARM);
    }

    private void drawMarker(DrawingBuilder builder, int tenth, ThemeColour colour) {
        builder.line(pixels(tenth), LABEL_HEIGHT, pixels(tenth), BASELINE, colour, MARKER_WIDTH);
    }

    /** Labels whole seconds, counted from the start of the fault. */
    private void drawAxis(DrawingBuilder builder) {
        int step = 10 * Math.ceilDiv(grants.size(), 10 * MAX_AXIS_LABELS);
        for (int tenth = result.faultTenth(); tenth < grants.size(); tenth += step) {
            builder.text(
                    pixels(tenth),
                    BASELINE + LABEL_HEIGHT / 2,
                    Formats.duration(Duration.ofMillis(100L * (tenth - result.faultTenth()))),
                    ThemeColour.TEXT);
        }
    }

    private double pixels(double tenths) {
        return WIDTH * tenths / grants.size();
    }
}
