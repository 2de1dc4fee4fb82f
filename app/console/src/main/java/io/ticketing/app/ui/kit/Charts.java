package io.ticketing.app.ui.kit;

import io.ticketing.app.drawing.Drawing;
import io.ticketing.app.drawing.Ink;
import io.ticketing.app.drawing.Sketch;
import io.ticketing.app.export.IsoTimes;
import java.time.ZoneId;
import java.util.function.Consumer;

/** Charts as they are exported: with their title above, and below when it was, with the zone of all times. */
public final class Charts {
    /** The size of their texts, in pixels. */
    public static final double EM = 12;
    /** As wide as a chart is that has no width of its own, in pixels. */
    public static final double WIDTH = 1_200;

    private static final double MARGIN = 16;
    private static final double LINE = 2.2 * EM;

    private Charts() {}

    /** Of an instant. */
    public static Drawing at(String title, long wallMillis, double width, double height, Consumer<Sketch> artist) {
        return of(title, time(wallMillis), width, height, artist);
    }

    /** From one instant until another. */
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
        // Half a pixel at the edge would be half transparent.
        Sketch page = new Sketch(Math.ceil(width + 2 * MARGIN), Math.ceil(height + 2 * MARGIN + 2 * LINE), EM);
        page.text(MARGIN, MARGIN + LINE / 2, title, Ink.TEXT);
        page.put(chart.done(), MARGIN, MARGIN + LINE);
        String zone = ZoneId.systemDefault().getId();
        page.text(MARGIN, page.height() - MARGIN - LINE / 2 + 4, when + "  " + zone, Ink.MUTED);
        return page.done();
    }
}
