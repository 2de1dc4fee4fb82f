package io.ticketing.app.console.views.contention.accounts;

import io.ticketing.app.operations.analysis.statistics.contention.ContentionStatistics;
import io.ticketing.app.operations.columns.Column;
import io.ticketing.app.operations.columns.Columns;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import java.util.List;

/**
 * Draws the contention table as an exportable chart. Each row has its statistics and a small bar chart of its waiters
 * over time.
 */
final class ContentionChart {
    private static final int MAX_ROWS = 40;
    private static final double ROW_EMS = 2.4;
    private static final double GAP = 8;

    private final Columns<ContentionStatistics> columns;
    private final List<ContentionStatistics> rows;
    private final long nowNanos;

    ContentionChart(Columns<ContentionStatistics> columns, List<ContentionStatistics> rows, long nowNanos) {
        this.columns = columns;
        this.rows = rows.subList(0, Math.min(MAX_ROWS, rows.size()));
        this.nowNanos = nowNanos;
    }

    /** Returns the required height in pixels. */
    double height(double em) {
        return (1 + rows.size()) * ROW_EMS * em;
    }

    void draw(DrawingBuilder builder) {
        double all = columns.onScreen().stream().mapToDouble(Column::width).sum();
        double x = 0;
        for (Column<ContentionStatistics> column : columns.onScreen()) {
            double width = builder.width() * column.width() / all;
            draw(column, builder, x, width - GAP);
            x += width;
        }
    }

    private void draw(Column<ContentionStatistics> column, DrawingBuilder builder, double x, double width) {
        double height = ROW_EMS * builder.em();
        builder.text(x, height / 2, columns.title(column.id()), ThemeColour.MUTED, width);
        for (int i = 0; i < rows.size(); i++) {
            double top = (i + 1) * height;
            if (column.id().equals("TREND")) {
                DrawingBuilder trend = new DrawingBuilder(width, height - GAP, builder.em());
                TrendRenderer.draw(rows.get(i).trend(), trend);
                builder.put(trend.build(), x, top + GAP / 2);
            } else {
                builder.text(x, top + height / 2, column.text(rows.get(i), nowNanos), ThemeColour.TEXT, width);
            }
        }
    }
}
