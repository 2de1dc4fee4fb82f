package io.ticketing.app.drills.timeline;

import io.ticketing.app.drills.application.TimeAxis;
import io.ticketing.app.drills.results.GrantGap;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import io.ticketing.app.operations.platform.words.Formats;
import java.util.List;

/** Draws outages as shaded bands, each with its length. */
public record OutageBands(DrawingBuilder builder, TimeAxis axis) {
    static final double OPACITY = 0.14;

    /** Draws the outages, which must be in the order of time. One that reaches the end of the axis still lasts. */
    public void draw(List<GrantGap> outages, double top, double base, double labelY) {
        double em = builder.em();
        double free = axis.right();
        for (GrantGap outage : outages.reversed()) {
            double from = axis.x(outage.fromNanos());
            double to = axis.x(outage.toNanos());
            boolean isOngoing = outage.toNanos() >= axis.toNanos();
            String length = isOngoing ? Formats.seconds(outage.nanos()) : outage.length();
            double width = builder.widthOf(length) + em;
            double end = Math.min((from + to + width) / 2, axis.right());
            if (to > axis.left()) {
                builder.box(from, top, Math.max(2, to - from), base - top, ThemeColour.ALARM, OPACITY);
            }
            if (to > axis.left() && end <= free) {
                builder.box(end - width, labelY - 0.65 * em, width, 1.3 * em, ThemeColour.ALARM);
                builder.text(end - width + 0.45 * em, labelY, length, ThemeColour.SURFACE);
                free = end - width - em;
            }
        }
    }
}
