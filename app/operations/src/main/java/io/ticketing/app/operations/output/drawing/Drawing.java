package io.ticketing.app.operations.output.drawing;

import java.util.List;

/**
 * A list of shapes on a background of {@link ThemeColour#SURFACE}. Later shapes cover earlier ones. Sizes are in pixels.
 * Instances are immutable.
 */
public record Drawing(double width, double height, List<DrawingElement> elements) {
    public Drawing {
        elements = List.copyOf(elements);
    }
}
