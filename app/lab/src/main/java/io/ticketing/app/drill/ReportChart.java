package io.ticketing.app.drill;

import io.ticketing.app.drawing.Drawing;
import io.ticketing.app.drawing.Ink;
import io.ticketing.app.drawing.Sketch;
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
    private final ReportText words;
    private final List<Integer> grants;

    ReportChart(DrillResult result, ReportText words) {
        this.result = result;
        this.words = words;
        this.grants = result.grantsPerTenth();
    }

    /** Returns the number of grants that the highest bar represents, which is at least 1. */
    int peak() {
        return Math.max(1, Collections.max(grants));
    }

    Drawing draw() {
        Sketch sketch = new Sketch(WIDTH, BASELINE + LABEL_HEIGHT, FONT_SIZE);
        drawBars(sketch);
        result.firstGrantMillis().ifPresent(endMillis -> drawOutage(sketch, endMillis));
        drawMarker(sketch, result.faultTenth(), Ink.ALARM);
        result.undoneTenth().ifPresent(tenth -> drawMarker(sketch, tenth, Ink.HELD));
        drawAxis(sketch);
        return sketch.done();
    }

    private void drawBars(Sketch sketch) {
        double heightPerGrant = MAX_BAR_HEIGHT / peak();
        for (int tenth = 0; tenth < grants.size(); tenth++) {
            double height = grants.get(tenth) * heightPerGrant;
            sketch.box(pixels(tenth), BASELINE - height, pixels(BAR_TENTHS), height, Ink.ACCENT);
        }
    }

    private void drawOutage(Sketch sketch, long endMillis) {
        double left = pixels(result.faultTenth() + (endMillis - result.outageMillis()) / 100);
        sketch.box(left, LABEL_HEIGHT, pixels(result.outageMillis() / 100), PLOT_HEIGHT, Ink.ALARM, OUTAGE_OPACITY);
        sketch.text(left, LABEL_HEIGHT / 2, words.millis(result.outageMillis()), Ink.ALARM);
    }

    private void drawMarker(Sketch sketch, int tenth, Ink ink) {
        sketch.line(pixels(tenth), LABEL_HEIGHT, pixels(tenth), BASELINE, ink, MARKER_WIDTH);
    }

    /** Labels whole seconds, counted from the start of the fault. */
    private void drawAxis(Sketch sketch) {
        int step = 10 * Math.ceilDiv(grants.size(), 10 * MAX_AXIS_LABELS);
        for (int tenth = result.faultTenth(); tenth < grants.size(); tenth += step) {
            sketch.text(
                    pixels(tenth), BASELINE + LABEL_HEIGHT / 2, (tenth - result.faultTenth()) / 10 + " s", Ink.TEXT);
        }
    }

    private double pixels(double tenths) {
        return WIDTH * tenths / grants.size();
    }
}
