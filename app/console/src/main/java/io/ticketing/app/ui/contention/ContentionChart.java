package io.ticketing.app.ui.contention;

import io.ticketing.app.drawing.Ink;
import io.ticketing.app.drawing.Sketch;
import io.ticketing.app.insight.contention.Figures;
import io.ticketing.app.table.Column;
import java.util.List;

/** Draws the rows of the contention table as a chart, with each row's trend next to its statistics. */
final class ContentionChart {
    private static final int MOST = 40;
    private static final double ROW_EMS = 2.4;
    private static final double GAP = 8;

    private final ContentionColumns columns;
    private final List<Figures> rows;
    private final long nowNanos;

    ContentionChart(ContentionColumns columns, List<Figures> rows, long nowNanos) {
        this.columns = columns;
        this.rows = rows.subList(0, Math.min(MOST, rows.size()));
        this.nowNanos = nowNanos;
    }

    /** Returns the required height in pixels. */
    double height(double em) {
        return (1 + rows.size()) * ROW_EMS * em;
    }

    void draw(Sketch sketch) {
        double all = columns.onScreen().stream().mapToDouble(Column::width).sum();
        double x = 0;
        for (Column<Figures> column : columns.onScreen()) {
            double width = sketch.width() * column.width() / all;
            draw(column, sketch, x, width - GAP);
            x += width;
        }
    }

    private void draw(Column<Figures> column, Sketch sketch, double x, double width) {
        double height = ROW_EMS * sketch.em();
        sketch.text(x, height / 2, columns.title(column.id()), Ink.MUTED, width);
        for (int i = 0; i < rows.size(); i++) {
            double top = (i + 1) * height;
            if (column.id().equals("TREND")) {
                Sketch trend = new Sketch(width, height - GAP, sketch.em());
                Trend.draw(rows.get(i).trend(), trend);
                sketch.put(trend.done(), x, top + GAP / 2);
            } else {
                sketch.text(x, top + height / 2, column.text(rows.get(i), nowNanos), Ink.TEXT, width);
            }
        }
    }
}
