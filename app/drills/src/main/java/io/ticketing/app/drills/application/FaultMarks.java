package io.ticketing.app.drills.application;

import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import java.util.Comparator;
import java.util.List;

/** Draws the faults of one lane as labelled brackets, from where each fault began to where it was undone. */
record FaultMarks(DrawingBuilder builder, TimeAxis axis) {
    private static final double LINE_WIDTH = 1.5;

    record Mark(String label, long startNanos, long endNanos) {}

    /** Draws the brackets around a bar that spans {@code top} to {@code bottom}, and the labels above them. */
    void draw(List<Mark> marks, double top, double bottom) {
        double em = builder.em();
        double y = top - 0.2 * em;
        double free = builder.width();
        for (Mark mark : marks.stream()
                .filter(each -> axis.shows(each.startNanos, each.endNanos))
                .sorted(Comparator.comparingLong(Mark::startNanos).reversed())
                .toList()) {
            double from = axis.x(mark.startNanos);
            double to = axis.x(mark.endNanos);
            builder.line(from, y, to, y, ThemeColour.ACCENT, LINE_WIDTH);
            if (mark.startNanos >= axis.fromNanos()) {
                builder.line(from, y, from, bottom, ThemeColour.ACCENT, LINE_WIDTH);
            }
            if (mark.endNanos < axis.toNanos()) {
                builder.line(to, y, to, bottom, ThemeColour.ACCENT, LINE_WIDTH);
            }
            double start = Math.min(from, builder.width() - builder.widthOf(mark.label) - 1);
            if (free - start > 2 * em) {
                builder.text(start, y - 0.6 * em, mark.label, ThemeColour.ACCENT, free - start);
                free = start;
            }
        }
    }
}
