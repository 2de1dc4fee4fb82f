package io.ticketing.app.drawing;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A drawing in the making. Used by one thread. */
public final class Sketch {
    /** The width of a letter, as far as one can say without the font. */
    private static final double LETTER_EMS = 0.59;

    private static final double HATCH = 9;

    private final double width;
    private final double height;
    private final double em;
    private final List<Mark> marks = new ArrayList<>();

    /**
     * An empty one.
     *
     * @param em the size of its texts, in pixels
     */
    public Sketch(double width, double height, double em) {
        this.width = width;
        this.height = height;
        this.em = em;
    }

    /** In pixels. */
    public double width() {
        return width;
    }

    /** In pixels. */
    public double height() {
        return height;
    }

    /** The size of its texts, in pixels. */
    public double em() {
        return em;
    }

    /** How wide a text is, roughly. */
    public double widthOf(String text) {
        return text.codePointCount(0, text.length()) * LETTER_EMS * em;
    }

    /** Adds a mark as it is. */
    public void add(Mark mark) {
        marks.add(mark);
    }

    /** Adds a filled rectangle. */
    public void box(double x, double y, double boxWidth, double boxHeight, Ink ink) {
        box(x, y, boxWidth, boxHeight, ink, 1);
    }

    /** Adds a filled rectangle that lets this much through; 1 is nothing. */
    public void box(double x, double y, double boxWidth, double boxHeight, Ink ink, double opacity) {
        marks.add(new Mark.Box(x, y, boxWidth, boxHeight, ink, opacity));
    }

    /** Adds the outline of a rectangle. */
    public void outline(double x, double y, double boxWidth, double boxHeight, Ink ink, boolean isDashed) {
        marks.add(new Mark.Outline(x, y, boxWidth, boxHeight, ink, isDashed));
    }

    /** Adds a line of one pixel. */
    public void line(double fromX, double fromY, double toX, double toY, Ink ink) {
        line(fromX, fromY, toX, toY, ink, 1);
    }

    /** Adds a line. */
    public void line(double fromX, double fromY, double toX, double toY, Ink ink, double lineWidth) {
        marks.add(new Mark.Line(fromX, fromY, toX, toY, ink, lineWidth, 1));
    }

    /** Adds a text whose middle is at this height. */
    public void text(double x, double y, String text, Ink ink) {
        if (!text.isEmpty()) {
            marks.add(new Mark.Text(x, y, text, ink, em, text));
        }
    }

    /** Adds as much of a text as there is room for. */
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

    /** Fills a rectangle with slanting lines. */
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

    /** The whole of the cut text that stands at this place, if one does. */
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

    /** What has been drawn until now. */
    public Drawing done() {
        return new Drawing(width, height, marks);
    }

    /** Puts another drawing here, as it is. */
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
