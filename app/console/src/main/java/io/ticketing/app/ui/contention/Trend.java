package io.ticketing.app.ui.contention;

import io.ticketing.app.drawing.Ink;
import io.ticketing.app.drawing.Sketch;
import io.ticketing.app.insight.series.TimeWindow;
import java.util.List;

/**
 * Draws the number of concurrent waiters in each slot as small bars. The tallest bar fills the height, and time that
 * was not observed is paler.
 */
final class Trend {
    private Trend() {}

    static void draw(List<Integer> values, Sketch sketch) {
        double step = sketch.width() / TimeWindow.SLOTS;
        double left = sketch.width() - values.size() * step;
        sketch.box(0, 0, left, sketch.height(), Ink.TRACK, 0.3);
        sketch.box(left, 0, sketch.width() - left, sketch.height(), Ink.TRACK);
        int highest =
                Math.max(1, values.stream().mapToInt(Integer::intValue).max().orElse(1));
        double width = Math.max(1, step - 2);
        for (int i = 0; i < values.size(); i++) {
            double height = Math.max(0.5, sketch.height() * values.get(i) / highest);
            sketch.box(left + (i + 0.5) * step - width / 2, sketch.height() - height, width, height, Ink.WAITING);
        }
    }
}
