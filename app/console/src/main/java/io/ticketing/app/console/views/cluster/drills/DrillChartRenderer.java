package io.ticketing.app.console.views.cluster.drills;

import io.ticketing.app.drills.reports.GrantChart;
import io.ticketing.app.drills.results.DrillRecord;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import java.util.List;

/**
 * Draws the {@link GrantChart} of the drills below a legend that names them.
 *
 * @param drills zero, one or two drills
 */
record DrillChartRenderer(ResultColumns columns, List<DrillRecord> drills) {
    void draw(DrawingBuilder builder) {
        double line = GrantChart.LINE * builder.em();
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
        }
        if (!drills.isEmpty()) {
            new GrantChart(builder, drills.stream().map(DrillRecord::result).toList(), drills.size()).draw();
        }
    }
}
