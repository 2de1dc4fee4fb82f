package io.ticketing.app.operations.output.drawing;

/** One shape in a drawing. Positions and sizes are in pixels, measured from the drawing's top left corner. */
public sealed interface DrawingElement {
    /** A filled rectangle with an {@code opacity} from 0 to 1. */
    record Box(double x, double y, double width, double height, ThemeColour colour, double opacity)
            implements DrawingElement {}

    /** A filled rectangle with rounded corners and an {@code opacity} from 0 to 1. */
    record Panel(double x, double y, double width, double height, double radius, ThemeColour colour, double opacity)
            implements DrawingElement {}

    /** The outline of a rectangle, one pixel wide. */
    record Outline(double x, double y, double width, double height, ThemeColour colour, boolean isDashed)
            implements DrawingElement {}

    /** A line with an {@code opacity} from 0 to 1. */
    record Line(double fromX, double fromY, double toX, double toY, ThemeColour colour, double width, double opacity)
            implements DrawingElement {}

    /**
     * A line of text that starts at {@code x} and is vertically centred on {@code y}.
     *
     * @param size the font size
     * @param fullText the text before it was truncated
     */
    record Text(double x, double y, String text, ThemeColour colour, double size, String fullText)
            implements DrawingElement {}

    /**
     * A line of text that is centred on this point.
     *
     * @param size the font size
     */
    record CentredText(double x, double y, String text, ThemeColour colour, double size, boolean isBold)
            implements DrawingElement {}

    /**
     * A filled sector of the circle around this point. Angles are fractions of a full turn, clockwise from the top, so
     * an extent of 1 is a full disc.
     */
    record Sector(double x, double y, double radius, double start, double extent, ThemeColour colour)
            implements DrawingElement {}
}
