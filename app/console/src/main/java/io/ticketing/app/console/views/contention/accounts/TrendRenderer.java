package io.ticketing.app.console.views.contention.accounts;

import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import java.util.List;

/**
 * Draws the number of concurrent waiters in each time interval as small bars. The tallest bar fills the height, and
 * time that was not observed is paler.
 */
final class TrendRenderer {
    private TrendRenderer() {}

    static void draw(List<Integer> values, DrawingBuilder builder) {
        double step = builder.width() / TimeWindow.SLOTS;
        double left = builder.width() - values.size() * step;
        builder.box(0, 0, left, builder.height(), ThemeColour.TRACK, 0.3);
        builder.box(left, 0, builder.width() - left, builder.height(), ThemeColour.TRACK);
        int highest =
                Math.max(1, values.stream().mapToInt(Integer::intValue).max().orElse(1));
        double width = Math.max(1, step - 2);
        for (int i = 0; i < values.size(); i++) {
            double height = Math.max(0.5, builder.height() * values.get(i) / highest);
            builder.box(
                    left + (i + 0.5) * step - width / 2, builder.height() - height, width, height, ThemeColour.WAITING);
        }
    }
}
