package io.ticketing.app.learn.stage;

import static io.ticketing.app.operations.output.drawing.ThemeColour.MUTED;
import static io.ticketing.app.operations.output.drawing.ThemeColour.SURFACE;

import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.DrawingElement;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import java.util.ArrayList;
import java.util.List;

/** Draws shapes and texts in units of its own, which it scales to pixels. */
final class Sketch {
    private static final double LINE_SPACING = 1.2;
    private static final double DASH = 15;
    private static final double MIN_TEXT_SCALE = 0.55;

    private final DrawingBuilder builder;
    private final Point origin;
    private final double scale;

    Sketch(DrawingBuilder builder, double scale) {
        this(builder, new Point(0, 0), scale);
    }

    private Sketch(DrawingBuilder builder, Point origin, double scale) {
        this.builder = builder;
        this.origin = origin;
        this.scale = scale;
    }

    /** Returns a sketch whose origin is at this point, and whose units are larger by this factor. */
    Sketch at(Point point, double factor) {
        return new Sketch(builder, pixel(point), scale * factor);
    }

    /** Returns a sketch of the given size that is as large as possible in the middle of an area. */
    Sketch within(Area area, double width, double height) {
        double factor = area.scaleFor(width, height);
        return at(area.centre().plus(-factor * width / 2, -factor * height / 2), factor);
    }

    /** Draws one line of text in the middle of an area. */
    void text(Area area, Phrase phrase) {
        Phrase shown = phrase.fitted(area.width());
        Point at = pixel(area.centre());
        builder.add(new DrawingElement.CentredText(
                at.x(), at.y(), shown.text(), shown.colour(), shown.size() * scale, shown.isBold()));
    }

    /** Draws phrases from the top of an area down. They wrap and shrink to fit, and an ellipsis replaces the rest. */
    void paragraph(Area area, List<Phrase> phrases) {
        List<Phrase> lines = wrapped(phrases, 1, area);
        for (double factor = 0.95; heightOf(lines) > area.height() && factor >= MIN_TEXT_SCALE; factor -= 0.05) {
            lines = wrapped(phrases, factor, area);
        }
        while (lines.size() > 1 && heightOf(lines) > area.height()) {
            lines.removeLast();
            lines.set(lines.size() - 1, Phrase.plain("…", MUTED, lines.getLast().size()));
        }
        double offset = 0;
        for (Phrase line : lines) {
            text(area.strip(offset, LINE_SPACING * line.size()), line);
            offset += LINE_SPACING * line.size();
        }
    }

    /** Returns the height that phrases need at their full size in the width of an area. */
    static double paragraphHeight(Area area, List<Phrase> phrases) {
        return heightOf(wrapped(phrases, 1, area));
    }

    private static List<Phrase> wrapped(List<Phrase> phrases, double factor, Area area) {
        List<Phrase> lines = new ArrayList<>();
        // A phrase that is only a little too wide reads better shrunk than wrapped.
        phrases.forEach(phrase -> lines.addAll(phrase.scaled(factor).wrapped(1.12 * area.width())));
        return lines;
    }

    private static double heightOf(List<Phrase> lines) {
        return LINE_SPACING * lines.stream().mapToDouble(Phrase::size).sum();
    }

    /** Draws a text on a card of its colour. */
    void badge(Area area, Phrase phrase) {
        card(area, phrase.colour(), 0.08);
        text(area.inset(6, 0), phrase);
    }

    /** Draws an opaque, rounded box with a border, tinted with the border's colour. */
    void card(Area area, ThemeColour colour, double tint) {
        fill(area, 10, colour, 1);
        fill(area.inset(2, 2), 8, SURFACE, 1);
        fill(area, 10, colour, tint);
    }

    void fill(Area area, double radius, ThemeColour colour, double opacity) {
        Point at = pixel(new Point(area.left(), area.top()));
        builder.add(new DrawingElement.Panel(
                at.x(), at.y(), area.width() * scale, area.height() * scale, radius * scale, colour, opacity));
    }

    void disc(Point centre, double radius, ThemeColour colour) {
        sector(centre, radius, 0, 1, colour);
    }

    void sector(Point centre, double radius, double start, double extent, ThemeColour colour) {
        Point at = pixel(centre);
        builder.add(new DrawingElement.Sector(at.x(), at.y(), radius * scale, start, extent, colour));
    }

    void line(Polyline route, ThemeColour colour, double width) {
        for (int i = 1; i < route.points().size(); i++) {
            Point from = pixel(route.points().get(i - 1));
            Point to = pixel(route.points().get(i));
            builder.line(from.x(), from.y(), to.x(), to.y(), colour, width * scale);
        }
    }

    void dashes(Polyline route, ThemeColour colour, double width) {
        int count = (int) Math.ceil(route.length() / DASH);
        for (int i = 0; i < count; i++) {
            line(Polyline.through(route.at((i + 0.3) / count), route.at((i + 0.7) / count)), colour, width);
        }
    }

    void arrow(Polyline route, ThemeColour colour, double width) {
        double head = 6 + 3 * width;
        Polyline shaft = route.upTo(1 - 0.8 * head / Math.max(head, route.length()));
        Point neck = shaft.points().getLast();
        Point tip = route.points().getLast();
        double backwards = Math.atan2(neck.x() - tip.x(), tip.y() - neck.y()) / Math.TAU;
        line(shaft, colour, width);
        sector(tip, head, backwards - 0.075, 0.15, colour);
    }

    private Point pixel(Point point) {
        return origin.plus(point.x() * scale, point.y() * scale);
    }
}
