package io.ticketing.app.drawing;

import java.util.List;

/** Marks on a ground of {@link Ink#SURFACE}, in the order in which they cover each other. Sizes are pixels. Immutable. */
public record Drawing(double width, double height, List<Mark> marks) {
    /** Of these marks. */
    public Drawing {
        marks = List.copyOf(marks);
    }
}
