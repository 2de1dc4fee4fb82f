package io.ticketing.app.ui.stage;

import io.ticketing.app.drawing.DrawingBuilder;
import io.ticketing.app.drawing.DrawingElement;
import io.ticketing.app.drawing.ThemeColour;

/**
 * Draws the shapes of the teaching picture of a lock. Coordinates are in the picture's own units, which are scaled to
 * fill the drawing. The x coordinate is measured from the center and y from the top.
 */
final class StageSketch {
    /** The text size of labels. In a window of 1280 by 800 pixels it matches the controls at 200%. */
    private static final double LABEL = 31;

    /** The smallest text size, which is used for lists and for text that would otherwise not fit. */
    private static final double SMALL = 22;

    private static final double LETTER_EMS = 0.58;
    private static final double BOLD_LETTER_EMS = 0.7;

    private final DrawingBuilder builder;
    private final double scale;
    private final double top;

    StageSketch(DrawingBuilder builder, double width, double height) {
        this.builder = builder;
        this.scale = scale(builder, width, height);
        this.top = (builder.height() - scale * height) / 2;
    }

    static double scale(DrawingBuilder builder, double width, double height) {
        return Math.min(builder.width() / width, builder.height() / height);
    }

    /** Draws centered text, which shrinks before it is truncated. */
    void note(double x, double y, String text, ThemeColour colour, double room) {
        double size = Math.clamp(room / (LETTER_EMS * Math.max(1, text.length())), SMALL, LABEL);
        builder.add(new DrawingElement.CentredText(
                pixelX(x), pixelY(y), cut(text, room / (LETTER_EMS * SMALL)), colour, size * scale, false));
    }

    /**
     * Draws bold, centered text. If the text would have to be smaller than a label to fit, {@link #note} draws it in
     * normal weight instead.
     */
    void heading(double x, double y, String text, ThemeColour colour, double size, double room) {
        double fitting = Math.floor(room / (BOLD_LETTER_EMS * Math.max(1, text.length())));
        if (fitting < LABEL) {
            note(x, y, text, colour, room);
        } else {
            builder.add(new DrawingElement.CentredText(
                    pixelX(x), pixelY(y), text, colour, Math.min(size, fitting) * scale, true));
        }
    }

    /** Draws small text that starts at the given point. */
    void entry(double x, double y, String text, ThemeColour colour, double room) {
        builder.add(new DrawingElement.Text(
                pixelX(x), pixelY(y), cut(text, room / (LETTER_EMS * SMALL)), colour, SMALL * scale, text));
    }

    private static String cut(String text, double letters) {
        return text.codePointCount(0, text.length()) <= letters
                ? text
                : text.substring(0, text.offsetByCodePoints(0, (int) letters - 1)) + "…";
    }

    /** Draws a head and shoulders, 56 units high, standing on the given point. */
    void person(double x, double y, ThemeColour colour) {
        sector(x, y - 43, 13, 0, 1, colour);
        sector(x, y, 27, 0.75, 0.5, colour);
    }

    /** Draws a key, 44 units wide, that starts at the given point. */
    void key(double x, double y, ThemeColour colour) {
        line(x + 20, y, x + 42, y, colour, 5);
        line(x + 33, y, x + 33, y + 7, colour, 4);
        line(x + 42, y, x + 42, y + 9, colour, 4);
        sector(x + 11, y, 12, 0, 1, colour);
        sector(x + 11, y, 5, 0, 1, ThemeColour.SURFACE);
    }

    void sector(double x, double y, double radius, double start, double extent, ThemeColour colour) {
        builder.add(new DrawingElement.Sector(pixelX(x), pixelY(y), radius * scale, start, extent, colour));
    }

    void line(double fromX, double fromY, double toX, double toY, ThemeColour colour, double width) {
        builder.line(pixelX(fromX), pixelY(fromY), pixelX(toX), pixelY(toY), colour, width * scale);
    }

    void box(double x, double y, double width, double height, ThemeColour colour, double opacity) {
        builder.box(pixelX(x), pixelY(y), width * scale, height * scale, colour, opacity);
    }

    private double pixelX(double x) {
        return builder.width() / 2 + x * scale;
    }

    private double pixelY(double y) {
        return top + y * scale;
    }
}
