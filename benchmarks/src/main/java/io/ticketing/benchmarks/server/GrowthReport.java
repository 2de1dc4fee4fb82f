package io.ticketing.benchmarks.server;

import io.ticketing.app.operations.output.drawing.Drawing;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.DrawingElement;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import io.ticketing.benchmarks.ManualChart;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.NumberFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Formats the results of {@link GrowthBenchmark} as a Markdown table and an SVG chart.
 *
 * @param longestNanos the duration of the longest operation while a million leases expired
 */
record GrowthReport(List<Series> all, long longestNanos) {
    private static final Pattern TABLE_IN_MANUAL = Pattern.compile("(?s)\\| what grows .*? ms\\.\n");

    private static final int PANEL_WIDTH = 300;
    private static final int HEIGHT = 240;
    private static final int EM = 12;
    private static final int GOAL = 2;

    /**
     * The results for one growing quantity, such as the number of keys. At each size, measurements of the growing
     * server are paired with measurements of a server that stays small.
     */
    record Series(String title, NavigableMap<Integer, PairedSamples> bySize, long bytesPerItem) {}

    String markdown() {
        StringBuilder text = new StringBuilder(
                "| what grows | time per operation, µs | ratio | server's processor time, µs | bytes per item |\n|---|---:|---:|---:|---:|\n");
        for (Series series : all) {
            PairedSamples largest = series.bySize().lastEntry().getValue();
            text.append(String.format(
                    Locale.ROOT,
                    "| %,d → %,d %s | %.1f → %.1f | %s | %.1f → %.1f | %,d |\n",
                    series.bySize().firstKey(),
                    series.bySize().lastKey(),
                    series.title(),
                    largest.totalWithout().microsPerOperation(),
                    largest.totalWith().microsPerOperation(),
                    largest.ratio(Sample::microsPerOperation),
                    largest.totalWithout().processorMicrosPerOperation(),
                    largest.totalWith().processorMicrosPerOperation(),
                    series.bytesPerItem()));
        }
        return text
                + String.format(
                        Locale.ROOT,
                        "\nWhile a million leases expired within one second, another client's longest operation took %.0f ms.\n",
                        longestNanos / 1e6);
    }

    void writeInto(Path docs) throws IOException {
        Path page = docs.resolve("benchmarks.md");
        Matcher table = TABLE_IN_MANUAL.matcher(Files.readString(page));
        if (!table.find()) {
            throw new IOException(page + " has no growth table to replace. Paste the printed table into the page.");
        }
        Files.writeString(page, table.replaceFirst(markdown()));
        DrawingBuilder chart = new DrawingBuilder(PANEL_WIDTH * all.size(), HEIGHT, EM);
        chart.text(
                EM,
                1.5 * EM,
                "Time per operation, relative to the smallest size. The red line is the goal of at most 2×.",
                ThemeColour.TEXT);
        for (int i = 0; i < all.size(); i++) {
            chart.put(panel(all.get(i)), i * PANEL_WIDTH, 0);
        }
        ManualChart.save(chart.build(), docs.resolve("images/growth.svg"));
    }

    private static Drawing panel(Series series) {
        DrawingBuilder panel = new DrawingBuilder(PANEL_WIDTH, HEIGHT, EM);
        for (int ratio = 0; ratio <= GOAL + 1; ratio++) {
            panel.text(EM, yOf(ratio), ratio + "×", ThemeColour.MUTED);
            panel.line(
                    3 * EM,
                    yOf(ratio),
                    PANEL_WIDTH - EM,
                    yOf(ratio),
                    ratio == GOAL ? ThemeColour.ALARM : ThemeColour.TRACK);
        }
        double step = (PANEL_WIDTH - 4.0 * EM) / series.bySize().size();
        double x = 3 * EM + step / 2;
        for (Map.Entry<Integer, PairedSamples> size : series.bySize().entrySet()) {
            Estimate ratio = size.getValue().ratio(Sample::microsPerOperation);
            panel.box(x - EM, yOf(ratio.median()), 2 * EM, yOf(0) - yOf(ratio.median()), ThemeColour.ACCENT, 0.6);
            panel.line(x, yOf(ratio.low()), x, yOf(ratio.high()), ThemeColour.TEXT);
            String label = NumberFormat.getCompactNumberInstance(Locale.US, NumberFormat.Style.SHORT)
                    .format(size.getKey());
            panel.add(new DrawingElement.CentredText(x, yOf(0) + EM, label, ThemeColour.MUTED, EM, false));
            x += step;
        }
        panel.add(new DrawingElement.CentredText(
                PANEL_WIDTH / 2.0 + EM, HEIGHT - 1.3 * EM, series.title(), ThemeColour.TEXT, EM, true));
        return panel.build();
    }

    private static double yOf(double ratio) {
        return HEIGHT - 4 * EM - ratio * 4 * EM;
    }
}
