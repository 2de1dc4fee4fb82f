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
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** An instant that a chart of a cluster marks with a line and a label. */
public record ChartMark(long atNanos, String label, ThemeColour colour) {
    private static final Texts TEXTS = Texts.forPackageOf(ChartMark.class);

    /** Less of a label would say nothing. */
    private static final double MIN_LABEL_EMS = 5;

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
     * the right of its line. Where room is short, alarms get it first and muted labels last, and otherwise the newer one.
     */
    public static void drawRow(
            Stream<ChartMark> marks, DrawingBuilder builder, TimeAxis axis, double y, double top, double bottom) {
        NavigableMap<Double, Double> taken = new TreeMap<>(Map.of(builder.width(), builder.width()));
        for (ChartMark mark : marks.filter(each -> axis.x(each.atNanos) > axis.left())
                .sorted(Comparator.comparingInt(ChartMark::urgency)
                        .thenComparingLong(ChartMark::atNanos)
                        .reversed())
                .toList()) {
            double x = axis.x(mark.atNanos);
            double width = builder.widthOf(mark.label);
            double start = Math.min(x, axis.right() - width);
            double room = Objects.requireNonNullElse(taken.ceilingKey(start), start) - start;
            Map.Entry<Double, Double> before = taken.floorEntry(start);
            builder.line(x, top, x, bottom, mark.colour);
            if (room >= Math.min(width, MIN_LABEL_EMS * builder.em())
                    && (before == null || before.getValue() < start)) {
                builder.text(start, y, mark.label, mark.colour, room);
                taken.put(start, start + Math.min(width, room));
            }
        }
    }

    private int urgency() {
        return colour == ThemeColour.ALARM ? 2 : colour == ThemeColour.MUTED ? 0 : 1;
    }
}
