package io.ticketing.app.drawing;

/** A part of a drawing. Places and sizes are pixels from its upper left corner. */
public sealed interface Mark {
    /** A filled rectangle; {@code opacity} from 0 to 1. */
    record Box(double x, double y, double width, double height, Ink ink, double opacity) implements Mark {}

    /** The outline of a rectangle, a pixel wide. */
    record Outline(double x, double y, double width, double height, Ink ink, boolean isDashed) implements Mark {}

    /** A line; {@code opacity} from 0 to 1. */
    record Line(double fromX, double fromY, double toX, double toY, Ink ink, double width, double opacity)
            implements Mark {}

    /** A line of text that begins at {@code x} and whose middle is at the height {@code y}; {@code size} is its em, {@code whole} the text before it was cut. */
    record Text(double x, double y, String text, Ink ink, double size, String whole) implements Mark {}

    /** A line of text with its middle at this place; {@code size} is its em. */
    record CentredText(double x, double y, String text, Ink ink, double size, boolean isBold) implements Mark {}

    /** A filled part of the circle around this place. Angles are turns, clockwise from the top; an extent of 1 is a disc. */
    record Sector(double x, double y, double radius, double start, double extent, Ink ink) implements Mark {}
}
