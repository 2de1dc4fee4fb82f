package io.ticketing.app.operations.output.drawing;

import io.ticketing.app.operations.platform.words.DistinctCuts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** A builder for a {@link Drawing}. This class is not thread-safe. */
public final class DrawingBuilder {
    /** The approximate width of a character relative to the font size. The actual font is not known here. */
    private static final double LETTER_EMS = 0.59;

    private static final double HATCH = 9;

    private final double width;
    private final double height;
    private final double em;
    private final UnaryOperator<String> drawable;
    private final List<DrawingElement> marks = new ArrayList<>();
    private final Map<String, String> middleCuts = new HashMap<>();

    /**
     * Creates an empty builder.
     *
     * @param em the font size in pixels
     */
    public DrawingBuilder(double width, double height, double em) {
        this(width, height, em, UnaryOperator.identity());
    }

    /**
     * Creates an empty builder for a screen that may lack some letters.
     *
     * @param drawable replaces the letters that cannot be drawn, before a text is measured or truncated
     */
    public DrawingBuilder(double width, double height, double em, UnaryOperator<String> drawable) {
        this.drawable = drawable;
        this.width = width;
        this.height = height;
        this.em = em;
    }

    /** Returns an empty builder for the same screen, whose drawing can be added with {@link #put}. */
    public DrawingBuilder part(double partWidth, double partHeight, double partEm) {
        return new DrawingBuilder(partWidth, partHeight, partEm, drawable);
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
        String shown = drawable.apply(text);
        return shown.codePointCount(0, shown.length()) * LETTER_EMS * em;
    }

    public void add(DrawingElement element) {
        marks.add(element);
    }

    /** Adds a filled rectangle. */
    public void box(double x, double y, double boxWidth, double boxHeight, ThemeColour colour) {
        box(x, y, boxWidth, boxHeight, colour, 1);
    }

    /** Adds a filled rectangle with an opacity from 0 (invisible) to 1 (opaque). */
    public void box(double x, double y, double boxWidth, double boxHeight, ThemeColour colour, double opacity) {
        marks.add(new DrawingElement.Box(x, y, boxWidth, boxHeight, colour, opacity));
    }

    /** Adds the outline of a rectangle. */
    public void outline(double x, double y, double boxWidth, double boxHeight, ThemeColour colour, boolean isDashed) {
        marks.add(new DrawingElement.Outline(x, y, boxWidth, boxHeight, colour, isDashed));
    }

    /** Adds a line that is one pixel wide. */
    public void line(double fromX, double fromY, double toX, double toY, ThemeColour colour) {
        line(fromX, fromY, toX, toY, colour, 1);
    }

    public void line(double fromX, double fromY, double toX, double toY, ThemeColour colour, double lineWidth) {
        marks.add(new DrawingElement.Line(fromX, fromY, toX, toY, colour, lineWidth, 1));
    }

    /** Adds a text that starts at {@code x} and is vertically centred on {@code y}. */
    public void text(double x, double y, String text, ThemeColour colour) {
        if (!text.isEmpty()) {
            String shown = drawable.apply(text);
            marks.add(new DrawingElement.Text(x, y, shown, colour, em, shown));
        }
    }

    /** Adds a text, truncated with an ellipsis if it is wider than {@code room}. */
    public void text(double x, double y, String original, ThemeColour colour, double room) {
        String text = drawable.apply(original);
        int letters = (int) Math.max(1, room / (LETTER_EMS * em));
        boolean fits = text.codePointCount(0, text.length()) <= letters;
        if (fits) {
            text(x, y, text, colour);
        } else {
            marks.add(new DrawingElement.Text(
                    x, y, text.substring(0, text.offsetByCodePoints(0, letters - 1)) + "…", colour, em, text));
        }
    }

    /** Adds a text, cut in the middle if it is wider than {@code room}. Keys and addresses differ at their ends. */
    public void textCutInMiddle(double x, double y, String original, ThemeColour colour, double room) {
        String text = drawable.apply(original);
        int letters = (int) Math.max(1, room / (LETTER_EMS * em));
        String shown = text.codePointCount(0, text.length()) <= letters
                ? text
                : text.substring(0, text.offsetByCodePoints(0, (letters - 1) / 2))
                        + "…"
                        + text.substring(text.offsetByCodePoints(text.length(), -letters / 2));
        if (!shown.equals(text)) {
            middleCuts.putIfAbsent(text, shown);
        }
        marks.add(new DrawingElement.Text(x, y, shown, colour, em, text));
    }

    /** Fills a rectangle with diagonal lines. */
    public void hatch(double x, double y, double boxWidth, double boxHeight, ThemeColour colour) {
        double bottom = y + boxHeight;
        for (double at = x - boxHeight; at < x + boxWidth; at += HATCH) {
            double from = Math.max(0, x - at);
            double to = Math.min(boxHeight, x + boxWidth - at);
            if (from < to) {
                marks.add(new DrawingElement.Line(at + from, bottom - from, at + to, bottom - to, colour, 1, 0.5));
            }
        }
    }

    /** Returns the full text of the truncated text at this point, if there is one. */
    public Optional<String> truncatedTextAt(double x, double y) {
        for (DrawingElement element : marks.reversed()) {
            if (element instanceof DrawingElement.Text text
                    && !text.text().equals(text.fullText())
                    && covers(text, x, y)) {
                return Optional.of(text.fullText());
            }
        }
        return Optional.empty();
    }

    private boolean covers(DrawingElement.Text text, double x, double y) {
        return x >= text.x() && x <= text.x() + widthOf(text.text()) && Math.abs(y - text.y()) <= em / 2;
    }

    /** Returns a drawing of the shapes that have been added so far. */
    public Drawing build() {
        Map<String, String> distinct = DistinctCuts.of(middleCuts);
        return new Drawing(
                width,
                height,
                marks.stream().map(mark -> cutAgain(mark, distinct)).toList());
    }

    private DrawingElement cutAgain(DrawingElement mark, Map<String, String> distinct) {
        if (mark instanceof DrawingElement.Text text && text.text().equals(middleCuts.get(text.fullText()))) {
            String shown = distinct.getOrDefault(text.fullText(), text.text());
            return new DrawingElement.Text(text.x(), text.y(), shown, text.colour(), text.size(), text.fullText());
        }
        return mark;
    }

    /** Adds all shapes of another drawing, moved to this position and not scaled. */
    public void put(Drawing other, double x, double y) {
        other.elements().forEach(element -> marks.add(moved(element, x, y)));
    }

    private static DrawingElement moved(DrawingElement element, double x, double y) {
        return switch (element) {
            case DrawingElement.Box box ->
                new DrawingElement.Box(
                        box.x() + x, box.y() + y, box.width(), box.height(), box.colour(), box.opacity());
            case DrawingElement.Panel panel ->
                new DrawingElement.Panel(
                        panel.x() + x,
                        panel.y() + y,
                        panel.width(),
                        panel.height(),
                        panel.radius(),
                        panel.colour(),
                        panel.opacity());
            case DrawingElement.Outline outline ->
                new DrawingElement.Outline(
                        outline.x() + x,
                        outline.y() + y,
                        outline.width(),
                        outline.height(),
                        outline.colour(),
                        outline.isDashed());
            case DrawingElement.Line line ->
                new DrawingElement.Line(
                        line.fromX() + x,
                        line.fromY() + y,
                        line.toX() + x,
                        line.toY() + y,
                        line.colour(),
                        line.width(),
                        line.opacity());
            case DrawingElement.CentredText text ->
                new DrawingElement.CentredText(
                        text.x() + x, text.y() + y, text.text(), text.colour(), text.size(), text.isBold());
            case DrawingElement.Sector sector ->
                new DrawingElement.Sector(
                        sector.x() + x,
                        sector.y() + y,
                        sector.radius(),
                        sector.start(),
                        sector.extent(),
                        sector.colour());
            case DrawingElement.Text text ->
                new DrawingElement.Text(
                        text.x() + x, text.y() + y, text.text(), text.colour(), text.size(), text.fullText());
        };
    }
}
