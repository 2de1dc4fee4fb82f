package io.ticketing.app.drawing;

import java.util.List;

/**
 * A list of shapes on a background of {@link Ink#SURFACE}. Later shapes cover earlier ones. Sizes are in pixels.
 * Instances are immutable.
 */
public record Drawing(double width, double height, List<Mark> marks) {
    public Drawing {
        marks = List.copyOf(marks);
    }
}
