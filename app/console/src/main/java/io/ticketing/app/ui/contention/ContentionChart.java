package io.ticketing.app.ui.contention;

import io.ticketing.app.drawing.Ink;
import io.ticketing.app.drawing.Sketch;
import io.ticketing.app.words.Texts;
import java.util.List;

/** The rows of the table as a chart: their trends, and the figures beside them. */
final class ContentionChart {
    private static final int MOST = 40;
    private static final double ROW_EMS = 2.4;
    private static final double GAP = 8;

    private final Texts texts;
    private final ContentionWords words;
    private final List<ContentionRow> rows;
    private final long nowNanos;

    ContentionChart(Texts texts, List<ContentionRow> rows, long nowNanos) {
        this.texts = texts;
        this.words = new ContentionWords(texts);
        this.rows = rows.subList(0, Math.min(MOST, rows.size()));
        this.nowNanos = nowNanos;
    }

    /** In pixels. */
    double height(double em) {
        return (1 + rows.size()) * ROW_EMS * em;
    }

    void draw(Sketch sketch) {
        double all = 0;
        for (ContentionColumn column : ContentionColumn.values()) {
            all += column.prefWidth();
        }
        double x = 0;
        for (ContentionColumn column : ContentionColumn.values()) {
            double width = sketch.width() * column.prefWidth() / all;
            draw(column, sketch, x, width - GAP);
            x += width;
        }
    }

    private void draw(ContentionColumn column, Sketch sketch, double x, double width) {
        double height = ROW_EMS * sketch.em();
        sketch.text(x, height / 2, texts.text("column." + column), Ink.MUTED, width);
        for (int i = 0; i < rows.size(); i++) {
            double top = (i + 1) * height;
            if (column == ContentionColumn.TREND) {
                Sketch trend = new Sketch(width, height - GAP, sketch.em());
                Trend.draw(rows.get(i).figures().trend(), trend);
                sketch.put(trend.done(), x, top + GAP / 2);
            } else {
                sketch.text(x, top + height / 2, words.of(column, rows.get(i), nowNanos), Ink.TEXT, width);
            }
        }
    }
}
