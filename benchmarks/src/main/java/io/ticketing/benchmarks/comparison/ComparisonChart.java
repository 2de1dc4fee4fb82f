package io.ticketing.benchmarks.comparison;

import io.ticketing.app.operations.output.drawing.Drawing;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import java.util.List;
import java.util.Locale;

/** Draws a row for each service, with its faster kind of threads, and a column of bars for each load. */
final class ComparisonChart {
    private static final int EM = 12;
    private static final int NAMES_WIDTH = 24 * EM;
    private static final int COLUMN_WIDTH = 17 * EM;
    private static final int LONGEST_BAR = 11 * EM;

    private ComparisonChart() {}

    static Drawing of(List<LoadResults> loads, List<String> highlighted) {
        List<String> services = loads.getFirst().services();
        DrawingBuilder chart = new DrawingBuilder(NAMES_WIDTH + loads.size() * COLUMN_WIDTH, yOf(services.size()), EM);
        chart.text(EM, yOf(-1), "operations/s; each column has its own scale", ThemeColour.MUTED);
        for (int row = 0; row < services.size(); row++) {
            chart.text(EM, yOf(row), services.get(row), ThemeColour.TEXT);
        }
        for (int column = 0; column < loads.size(); column++) {
            drawColumn(chart, NAMES_WIDTH + column * COLUMN_WIDTH, loads.get(column), highlighted);
        }
        return chart.build();
    }

    private static void drawColumn(DrawingBuilder chart, int x, LoadResults load, List<String> highlighted) {
        List<String> services = load.services();
        double fastest = load.medians(load.fastestOf(services)).opsPerSecond();
        chart.text(x, yOf(-1), load.shape().title, ThemeColour.TEXT);
        for (int row = 0; row < services.size(); row++) {
            double speed =
                    load.medians(load.fastestOf(List.of(services.get(row)))).opsPerSecond();
            double length = LONGEST_BAR * speed / fastest;
            chart.box(
                    x,
                    yOf(row) - 0.6 * EM,
                    length,
                    1.2 * EM,
                    highlighted.contains(services.get(row)) ? ThemeColour.ACCENT : ThemeColour.MUTED);
            chart.text(x + length + 0.5 * EM, yOf(row), String.format(Locale.ROOT, "%,.0f", speed), ThemeColour.TEXT);
        }
    }

    private static double yOf(int row) {
        return (3.5 + 2 * row) * EM;
    }
}
