package io.ticketing.app.drawing;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A builder for a {@link Drawing}. This class is not thread-safe. */
public final class Sketch {
    /** The approximate width of a character relative to the font size. The actual font is not known here. */
    private static final double LETTER_EMS = 0.59;

    private static final double HATCH = 9;

    private final double width;
    private final double height;
    private final double em;
    private final List<Mark> marks = new ArrayList<>();

    /**
     * Creates an empty builder.
     *
     * @param em the font size in pixels
     */
    public Sketch(double width, double height, double em) {
        this.width = width;
        this.height = height;
        this.em = em;
    }

    /** Returns the width in pixels. */
    public double width() {
        return width;
    }

    /** Returns the height in pixels. */
    public double height() {
        return height;
    }

    /** Returns the font size in pixels. */
    public double em() {
        return em;
    }

    /** Returns the approximate width of a text in pixels. */
    public double widthOf(String text) {
        return text.codePointCount(0, text.length()) * LETTER_EMS * em;
    }

    public void add(Mark mark) {
        marks.add(mark);
    }

    /** Adds a filled rectangle. */
    public void box(double x, double y, double boxWidth, double boxHeight, Ink ink) {
        box(x, y, boxWidth, boxHeight, ink, 1);
    }

    /** Adds a filled rectangle with an opacity from 0 (invisible) to 1 (opaque). */
    public void box(double x, double y, double boxWidth, double boxHeight, Ink ink, double opacity) {
        marks.add(new Mark.Box(x, y, boxWidth, boxHeight, ink, opacity));
    }

    /** Adds the outline of a rectangle. */
    public void outline(double x, double y, double boxWidth, double boxHeight, Ink ink, boolean isDashed) {
        marks.add(new Mark.Outline(x, y, boxWidth, boxHeight, ink, isDashed));
    }

    /** Adds a line that is one pixel wide. */
    public void line(double fromX, double fromY, double toX, double toY, Ink ink) {
        line(fromX, fromY, toX, toY, ink, 1);
    }

    public void line(double fromX, double fromY, double toX, double toY, Ink ink, double lineWidth) {
        marks.add(new Mark.Line(fromX, fromY, toX, toY, ink, lineWidth, 1));
    }

    /** Adds a text that starts at {@code x} and is vertically centred on {@code y}. */
    public void text(double x, double y, String text, Ink ink) {
        if (!text.isEmpty()) {
            marks.add(new Mark.Text(x, y, text, ink, em, text));
        }
    }

    /** Adds a text, truncated with an ellipsis if it is wider than {@code room}. */
    public void text(double x, double y, String text, Ink ink, double room) {
        int letters = (int) Math.max(1, room / (LETTER_EMS * em));
        boolean fits = text.codePointCount(0, text.length()) <= letters;
        if (fits) {
            text(x, y, text, ink);
        } else {
            marks.add(new Mark.Text(
                    x, y, text.substring(0, text.offsetByCodePoints(0, letters - 1)) + "…", ink, em, text));
        }
    }

    /** Fills a rectangle with diagonal lines. */
    public void hatch(double x, double y, double boxWidth, double boxHeight, Ink ink) {
        double bottom = y + boxHeight;
        for (double at = x - boxHeight; at < x + boxWidth; at += HATCH) {
            double from = Math.max(0, x - at);
            double to = Math.min(boxHeight, x + boxWidth - at);
            if (from < to) {
                marks.add(new Mark.Line(at + from, bottom - from, at + to, bottom - to, ink, 1, 0.5));
            }
        }
    }

    /** Returns the full text of the truncated text at this point, if there is one. */
    public Optional<String> cutTextAt(double x, double y) {
        for (Mark mark : marks.reversed()) {
            if (mark instanceof Mark.Text text && !text.text().equals(text.whole()) && covers(text, x, y)) {
                return Optional.of(text.whole());
            }
        }
        return Optional.empty();
    }

    private boolean covers(Mark.Text text, double x, double y) {
        return x >= text.x() && x <= text.x() + widthOf(text.text()) && Math.abs(y - text.y()) <= em / 2;
    }

    /** Returns a drawing of the shapes that have been added so far. */
    public Drawing done() {
        return new Drawing(width, height, marks);
    }

    /** Adds all shapes of another drawing, moved to this position and not scaled. */
    public void put(Drawing other, double x, double y) {
        other.marks().forEach(mark -> marks.add(moved(mark, x, y)));
    }

    private static Mark moved(Mark mark, double x, double y) {
        return switch (mark) {
            case Mark.Box box ->
                new Mark.Box(box.x() + x, box.y() + y, box.width(), box.height(), box.ink(), box.opacity());
            case Mark.Outline outline ->
                new Mark.Outline(
                        outline.x() + x,
                        outline.y() + y,
                        outline.width(),
                        outline.height(),
                        outline.ink(),
                        outline.isDashed());
            case Mark.Line line ->
                new Mark.Line(
                        line.fromX() + x,
                        line.fromY() + y,
                        line.toX() + x,
                        line.toY() + y,
                        line.ink(),
                        line.width(),
                        line.opacity());
            case Mark.CentredText text ->
                new Mark.CentredText(text.x() + x, text.y() + y, text.text(), text.ink(), text.size(), text.isBold());
            case Mark.Sector sector ->
                new Mark.Sector(
                        sector.x() + x, sector.y() + y, sector.radius(), sector.start(), sector.extent(), sector.ink());
            case Mark.Text text ->
                new Mark.Text(text.x() + x, text.y() + y, text.text(), text.ink(), text.size(), text.whole());
        };
    }
}
