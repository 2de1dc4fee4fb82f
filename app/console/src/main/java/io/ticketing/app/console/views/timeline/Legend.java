package io.ticketing.app.console.views.timeline;

import io.ticketing.app.operations.output.drawing.Drawing;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Draws the legend of a timeline, in as many lines as it needs. */
final class Legend {
    private static final double LINE_EMS = 1.6;
    private static final double SAMPLE_EMS = 1.6;

    private final TimelineFormatter formatter;
    private final double width;
    private final double em;

    private record Entry(Mark mark, double x, int line) {}

    Legend(TimelineFormatter formatter, double width, double em) {
        this.formatter = formatter;
        this.width = width;
        this.em = em;
    }

    /** Returns a height that suffices for all marks, so that the rows above keep their space when marks appear. */
    double height() {
        return Math.round((entries(EnumSet.allOf(Mark.class)).getLast().line() + 1) * LINE_EMS * em + em / 2);
    }

    /** Draws the basic marks, and those of the other marks that are used. */
    Drawing draw(Set<Mark> used) {
        DrawingBuilder builder = new DrawingBuilder(width, height(), em);
        double sample = Math.round(SAMPLE_EMS * em);
        List<Entry> entries = entries(used);
        double top = (builder.height() - (entries.getLast().line() + 1) * LINE_EMS * em) / 2;
        for (Entry entry : entries) {
            Mark mark = entry.mark();
            double middle = Math.round(top + (entry.line() + 0.5) * LINE_EMS * em);
            boolean isPoint = mark == Mark.FAILED || mark == Mark.RELEASED_BY_OTHER;
            mark.draw(builder, entry.x(), middle - Math.floor(em / 2), isPoint ? sample - em / 2 : sample, em);
            builder.text(entry.x() + sample + em / 2, middle, formatter.legend(mark), ThemeColour.MUTED);
        }
        return builder.build();
    }

    private List<Entry> entries(Set<Mark> used) {
        DrawingBuilder ruler = new DrawingBuilder(width, 0, em);
        List<Entry> entries = new ArrayList<>();
        double start = Math.round(em) + 1;
        double x = start;
        int line = 0;
        for (Mark mark : Mark.values()) {
            if (mark.isAlwaysInLegend() || used.contains(mark)) {
                double needed = Math.round((SAMPLE_EMS + 1.5) * em + ruler.widthOf(formatter.legend(mark)));
                if (x > start && x + needed > width) {
                    x = start;
                    line++;
                }
                entries.add(new Entry(mark, x, line));
                x += needed;
            }
        }
        return entries;
    }
}
