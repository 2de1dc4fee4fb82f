package io.ticketing.app.learn.stage;

import static io.ticketing.app.operations.output.drawing.ThemeColour.ACCENT;
import static io.ticketing.app.operations.output.drawing.ThemeColour.ALARM;
import static io.ticketing.app.operations.output.drawing.ThemeColour.LINE;
import static io.ticketing.app.operations.output.drawing.ThemeColour.SURFACE;
import static io.ticketing.app.operations.output.drawing.ThemeColour.WAITING;

import io.ticketing.app.operations.output.drawing.ThemeColour;

/** Draws small pictures, each centred on the origin of the given sketch. */
final class Symbols {
    private static final Point CENTRE = new Point(0, 0);
    private static final double MINUTE_NANOS = 60e9;

    private Symbols() {}

    /** Draws a head and shoulders, 56 units high. */
    static void person(Sketch sketch, ThemeColour colour) {
        sketch.disc(new Point(0, -15), 13, colour);
        sketch.sector(new Point(0, 28), 27, 0.75, 0.5, colour);
    }

    /** Draws a key, 34 units wide. */
    static void key(Sketch sketch) {
        sketch.line(Polyline.through(new Point(-2, 0), new Point(15, 0), new Point(15, 7)), ACCENT, 4);
        sketch.line(Polyline.through(new Point(8, 0), new Point(8, 5)), ACCENT, 3);
        sketch.disc(new Point(-8, 0), 9, ACCENT);
        sketch.disc(new Point(-8, 0), 4, SURFACE);
    }

    static void envelope(Sketch sketch, ThemeColour colour) {
        sketch.fill(Area.around(CENTRE, 42, 30), 4, colour, 1);
        sketch.line(Polyline.through(new Point(-15, -9), new Point(0, 3), new Point(15, -9)), SURFACE, 2.5);
    }

    static void cross(Sketch sketch) {
        sketch.disc(CENTRE, 16, ALARM);
        sketch.line(Polyline.through(new Point(-6, -6), new Point(6, 6)), SURFACE, 3.5);
        sketch.line(Polyline.through(new Point(-6, 6), new Point(6, -6)), SURFACE, 3.5);
    }

    static void pause(Sketch sketch) {
        sketch.disc(CENTRE, 18, SURFACE);
        sketch.disc(CENTRE, 16, WAITING);
        sketch.fill(new Area(-7, -8, 5, 16), 1, SURFACE, 1);
        sketch.fill(new Area(2, -8, 5, 16), 1, SURFACE, 1);
    }

    /** Draws a stopwatch, 32 units wide, whose hand goes round once a minute. */
    static void clock(Sketch sketch, long nanos, ThemeColour colour) {
        double turn = nanos / MINUTE_NANOS - Math.floor(nanos / MINUTE_NANOS);
        sketch.fill(new Area(-4, -19, 8, 5), 1, colour, 1);
        sketch.disc(CENTRE, 15, colour);
        sketch.disc(CENTRE, 12.5, SURFACE);
        sketch.sector(CENTRE, 12.5, 0, turn, LINE);
        sketch.line(
                Polyline.through(CENTRE, new Point(9 * Math.sin(Math.TAU * turn), -9 * Math.cos(Math.TAU * turn))),
                colour,
                2.5);
    }
}
