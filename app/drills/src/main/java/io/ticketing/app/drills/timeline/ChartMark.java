package io.ticketing.app.drills.timeline;

import io.ticketing.app.drills.application.TimeAxis;
import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.Injection;
import io.ticketing.app.drills.reports.DrillReportFormatter;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.LeaderChange;
import io.ticketing.app.operations.state.NodeState;
import java.util.Comparator;
import java.util.stream.Stream;

/** An instant that a chart of a cluster marks with a line and a label. */
public record ChartMark(long atNanos, String label, ThemeColour colour) {
    private static final Texts TEXTS = Texts.forPackageOf(ChartMark.class);

    /** Returns the start of a fault and its end. A restart ends by itself, and the node's return has its own marker. */
    public static Stream<ChartMark> ofFault(Injection fault) {
        String node = fault.placed().target();
        String action = DrillReportFormatter.LOCALIZED.action(fault.placed());
        return Stream.concat(
                Stream.of(new ChartMark(fault.atNanos(), TEXTS.text("mark.fault", node, action), ThemeColour.ALARM)),
                fault.undoneNanos().stream()
                        .filter(_ -> fault.fault() != Fault.SIGTERM)
                        .mapToObj(at -> new ChartMark(at, TEXTS.text("mark.undone", node, action), ThemeColour.HELD)));
    }

    public static ChartMark ofLeader(LeaderChange change, boolean wasElection) {
        return new ChartMark(
                change.atNanos(),
                TEXTS.text(wasElection ? "mark.elected" : "mark.takeover", NodeState.nameOf(change.to())),
                ThemeColour.HELD);
    }

    public static ChartMark ofRestart(String node, long atNanos) {
        return new ChartMark(atNanos, TEXTS.text("mark.restart", node), ThemeColour.MUTED);
    }

    /**
     * Draws a row of labels at the height {@code y}, and their lines from {@code top} to {@code bottom}. A label appears to
     * the right of its line, and is cut or omitted if it would overlap a newer label.
     */
    public static void drawRow(
            Stream<ChartMark> markers, DrawingBuilder builder, TimeAxis axis, double y, double top, double bottom) {
        double free = builder.width();
        for (ChartMark marker : markers.filter(each -> axis.x(each.atNanos) > axis.left())
                .sorted(Comparator.comparingLong(ChartMark::atNanos).reversed())
                .toList()) {
            double x = axis.x(marker.atNanos);
            double start = Math.min(x, axis.right() - builder.widthOf(marker.label));
            builder.line(x, top, x, bottom, marker.colour);
            if (free - start > 2 * builder.em()) {
                builder.text(start, y, marker.label, marker.colour, free - start);
                free = start;
            }
        }
    }
}
