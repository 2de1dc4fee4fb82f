package io.ticketing.app.ui.patterns;

import io.ticketing.app.drawing.Ink;
import io.ticketing.app.drawing.Sketch;
import io.ticketing.app.insight.pattern.PatternFigures;
import io.ticketing.app.table.PatternColumns;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Draws a pattern's hold times and its lease as bars on one scale. The part of a hold that exceeds the lease has the
 * alarm color.
 */
final class LeaseChart {
    static final double HEIGHT_EMS = 11;

    private static final double ROW_EMS = 1.8;
    private static final double VALUE_EMS = 6.5;

    private final Texts texts = Texts.beside(LeaseChart.class);
    private final PatternFigures figures;
    private final List<Row> rows = new ArrayList<>();

    private record Row(String label, long nanos, String value, Ink ink) {}

    LeaseChart(PatternFigures figures) {
        this.figures = figures;
        if (figures.releases() > 0) {
            addHold(texts.text("chart.p50"), figures.holdP50());
            addHold(texts.text("chart.p99"), figures.holdP99());
            addHold(texts.text("chart.longest"), figures.longestHold());
        }
        if (PatternColumns.hasOneLease(figures)) {
            addLease(texts.text("chart.lease"), figures.longestLease(), Ink.MUTED);
        } else {
            addLease(texts.text("chart.lease.shortest"), figures.shortestLease(), Ink.MUTED);
            addLease(texts.text("chart.lease.longest"), figures.longestLease(), Ink.MUTED);
        }
        addLease(texts.text("chart.suggested"), TimeUnit.SECONDS.toNanos(figures.suggestedLeaseSeconds()), Ink.ACCENT);
    }

    private void addHold(String label, long nanos) {
        rows.add(new Row(label, nanos, Formats.duration(nanos), Ink.HELD));
    }

    private void addLease(String label, long nanos, Ink ink) {
        if (nanos > 0) {
            rows.add(new Row(label, nanos, PatternColumns.wholeSeconds(nanos) + " s", ink));
        }
    }

    void draw(Sketch sketch) {
        double left = rows.stream()
                        .mapToDouble(row -> sketch.widthOf(row.label()))
                        .max()
                        .orElse(0)
                + sketch.em();
        long mostNanos = Math.max(1, rows.stream().mapToLong(Row::nanos).max().orElse(0));
        double perNano = Math.max(1, sketch.width() - left - VALUE_EMS * sketch.em()) / mostNanos;
        double rowHeight = ROW_EMS * sketch.em();
        double leaseWidth = figures.longestLease() * perNano;
        for (int i = 0; i < rows.size(); i++) {
            Row row = rows.get(i);
            double middle = (i + 0.5) * rowHeight;
            double top = middle - sketch.em() / 2;
            double width = Math.max(2, row.nanos() * perNano);
            sketch.text(0, middle, row.label(), Ink.MUTED);
            sketch.box(left, top, width, sketch.em(), row.ink(), 0.85);
            if (row.ink() == Ink.HELD && figures.longestLease() > 0 && row.nanos() > figures.longestLease()) {
                sketch.box(left + leaseWidth, top, width - leaseWidth, sketch.em(), Ink.ALARM);
            }
            sketch.text(left + width + sketch.em() / 2, middle, row.value(), Ink.TEXT);
        }
        if (figures.longestLease() > 0 && figures.releases() > 0) {
            sketch.line(left + leaseWidth, 0, left + leaseWidth, rows.size() * rowHeight, Ink.MUTED);
        }
    }
}
