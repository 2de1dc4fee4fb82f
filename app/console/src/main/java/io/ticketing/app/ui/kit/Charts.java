package io.ticketing.app.ui.kit;

import io.ticketing.app.drawing.Drawing;
import io.ticketing.app.drawing.Ink;
import io.ticketing.app.drawing.Sketch;
import io.ticketing.app.export.IsoTimes;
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
    public static Drawing at(String title, long wallMillis, double width, double height, Consumer<Sketch> artist) {
        return of(title, time(wallMillis), width, height, artist);
    }

    /** Returns a chart that shows a time range. */
    public static Drawing over(
            String title, long fromMillis, long untilMillis, double width, double height, Consumer<Sketch> artist) {
        return of(title, time(fromMillis) + " – " + time(untilMillis), width, height, artist);
    }

    private static String time(long wallMillis) {
        return new IsoTimes(ZoneId.systemDefault()).text(wallMillis);
    }

    private static Drawing of(String title, String when, double width, double height, Consumer<Sketch> artist) {
        Sketch chart = new Sketch(width, height, EM);
        artist.accept(chart);
        // Round up, because half a pixel at the edge would be semi-transparent.
        Sketch page = new Sketch(Math.ceil(width + 2 * MARGIN), Math.ceil(height + 2 * MARGIN + 2 * LINE), EM);
        page.text(MARGIN, MARGIN + LINE / 2, title, Ink.TEXT);
        page.put(chart.done(), MARGIN, MARGIN + LINE);
        String zone = ZoneId.systemDefault().getId();
        page.text(MARGIN, page.height() - MARGIN - LINE / 2 + 4, when + "  " + zone, Ink.MUTED);
        return page.done();
    }
}
