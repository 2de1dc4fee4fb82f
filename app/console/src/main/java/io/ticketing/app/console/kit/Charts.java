package io.ticketing.app.console.kit;

import io.ticketing.app.operations.output.drawing.Drawing;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import io.ticketing.app.operations.platform.words.Formats;
import java.time.Instant;
import java.time.ZoneId;
import java.util.function.Consumer;

/** Lays out charts for export, with the title above and the time and the time zone below. */
public final class Charts {
    /** The text size of exported charts, in pixels. */
    public static final double EM = 12;
    /** The default width of an exported chart, in pixels. */
    public static final double WIDTH = 1_200;

    private static final double MARGIN = 16;
    private static final double LINE = 2.2 * EM;

    private Charts() {}

    /** Returns a chart that shows one point in time. */
    public static Drawing at(
            String title, long wallMillis, double width, double height, Consumer<DrawingBuilder> artist) {
        return of(title, time(wallMillis), width, height, artist);
    }

    /** Returns a chart that shows a time range. */
    public static Drawing over(
            String title,
            long fromMillis,
            long untilMillis,
            double width,
            double height,
            Consumer<DrawingBuilder> artist) {
        return of(title, time(fromMillis) + " – " + time(untilMillis), width, height, artist);
    }

    private static String time(long wallMillis) {
        return Formats.zonedDateTime(Instant.ofEpochMilli(wallMillis));
    }

    private static Drawing of(String title, String when, double width, double height, Consumer<DrawingBuilder> artist) {
        DrawingBuilder chart = new DrawingBuilder(width, height, EM);
        artist.accept(chart);
        // Round up, because half a pixel at the edge would be semi-transparent.
        DrawingBuilder page =
                new DrawingBuilder(Math.ceil(width + 2 * MARGIN), Math.ceil(height + 2 * MARGIN + 2 * LINE), EM);
        page.text(MARGIN, MARGIN + LINE / 2, title, ThemeColour.TEXT);
        page.put(chart.build(), MARGIN, MARGIN + LINE);
        String zone = ZoneId.systemDefault().getId();
        page.text(MARGIN, page.height() - MARGIN - LINE / 2 + 4, when + "  " + zone, ThemeColour.MUTED);
        return page.build();
    }
}
