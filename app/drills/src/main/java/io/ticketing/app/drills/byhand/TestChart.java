package io.ticketing.app.drills.byhand;

import io.ticketing.app.drills.application.TimeAxis;
import io.ticketing.app.drills.timeline.ChartMark;
import io.ticketing.app.drills.timeline.Downtime;
import io.ticketing.app.drills.timeline.NodeLanes;
import io.ticketing.app.drills.timeline.OutageBands;
import io.ticketing.app.operations.output.drawing.Drawing;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.state.RequestEntry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Draws a whole test on one time axis, for its page. */
final class TestChart {
    private static final double WIDTH = 960;
    private static final double EM = 12;

    /** The following sizes are in ems. */
    private static final double CAPTIONS = 20;

    private static final double MARKS = 2.7;
    private static final double OUTAGES = 1.8;
    private static final double AXIS = 1.8;
    private static final double LEGEND = 1.8;

    private static final int MAX_LABELS = 9;
    private static final List<Long> STEP_SECONDS =
            List.of(1L, 2L, 5L, 10L, 20L, 30L, 60L, 120L, 300L, 600L, 1_800L, 3_600L);

    private TestChart() {}

    static Drawing of(TestRecord test) {
        List<RequestEntry> requests = RequestLanes.since(test.fromNanos(), test);
        double outagesY = (MARKS + test.lanes().size() * NodeLanes.LANE) * EM;
        double bottom = outagesY + (OUTAGES + requests.size() * RequestLanes.LANE) * EM;
        DrawingBuilder builder = new DrawingBuilder(WIDTH, bottom + (AXIS + LEGEND) * EM, EM);
        TimeAxis axis = new TimeAxis(test.fromNanos(), test.toNanos(), CAPTIONS * EM, WIDTH - EM);
        axis(builder, axis, bottom);
        double top = (MARKS - 0.2) * EM;
        ChartMark.drawRow(test.faults().stream().flatMap(TestFault::markers), builder, axis, 0.6 * EM, top, bottom);
        ChartMark.drawRow(test.nodeMarkers(), builder, axis, 1.85 * EM, top, outagesY);
        NodeLanes lanes = new NodeLanes(
                builder, axis, test.faults().stream().map(TestFault::injection).toList());
        for (int row = 0; row < test.lanes().size(); row++) {
            TestRecord.Lane lane = test.lanes().get(row);
            double y = (MARKS + row * NodeLanes.LANE) * EM;
            builder.text(EM, y + NodeLanes.LANE * EM / 2, lane.name(), ThemeColour.TEXT, axis.left() - EM);
            lanes.draw(lane.slot(), lane.roles(), y);
        }
        new RequestLanes(builder, axis, test).draw(requests, outagesY + OUTAGES * EM);
        new OutageBands(builder, axis)
                .draw(
                        test.outages().stream().map(Downtime::gap).toList(),
                        MARKS * EM,
                        bottom,
                        outagesY + OUTAGES * EM / 2);
        lanes.legend(bottom + (AXIS + LEGEND / 2) * EM);
        return builder.build();
    }

    private static void axis(DrawingBuilder builder, TimeAxis axis, double bottom) {
        long seconds = TimeUnit.NANOSECONDS.toSeconds(axis.toNanos() - axis.fromNanos());
        long step = STEP_SECONDS.stream()
                .filter(each -> seconds / each < MAX_LABELS)
                .findFirst()
                .orElse(STEP_SECONDS.getLast() * Math.ceilDiv(seconds, STEP_SECONDS.getLast() * MAX_LABELS));
        for (long second = 0; second <= seconds; second += step) {
            double x = axis.x(axis.fromNanos() + TimeUnit.SECONDS.toNanos(second));
            String label = Formats.duration(Duration.ofSeconds(second));
            builder.line(x, MARKS * EM, x, bottom, ThemeColour.TRACK);
            builder.text(
                    Math.min(x - builder.widthOf(label) / 2, WIDTH - builder.widthOf(label)),
                    bottom + AXIS * EM / 2,
                    label,
                    ThemeColour.MUTED);
        }
    }
}
