package io.ticketing.app.drills.application;

import io.ticketing.app.drills.faults.clients.ClientActivity;
import io.ticketing.app.drills.faults.clients.ClientActivity.Client;
import io.ticketing.app.drills.faults.clients.ClientActivity.Hold;
import io.ticketing.app.drills.faults.clients.ClientActivity.LostGrant;
import io.ticketing.app.drills.faults.clients.ClientActivity.Takeover;
import io.ticketing.app.drills.faults.clients.ClientActivity.Wait;
import io.ticketing.app.drills.faults.clients.InjectedFault;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.protocol.KeyText;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Draws a lane for each client of an application, for the report and for the console. A lane shows the client's waits,
 * holds, lost grants and faults, and in red where it still held a key that had been granted again.
 */
public final class ClientLanes {
    /** The height of a lane in ems. */
    public static final double LANE = 2.6;

    /** The top and the height of a lane's bar, in ems. The space above the bar is for the labels of faults. */
    static final double BAR_TOP = 1.4;

    static final double BAR = 1.05;

    /** The distance from the top of a lane to the middle of its bar, in ems. */
    public static final double BAR_MIDDLE = BAR_TOP + BAR / 2;

    private static final double MIN_ALARM_PIXELS = 3;
    private static final double BAND_OPACITY = 0.16;

    private final DrawingBuilder builder;
    private final TimeAxis axis;
    private final Texts texts;
    private final double em;

    /**
     * A client's place in the chart.
     *
     * @param row the number of lanes above it, including empty ones
     * @param note a line below the client's name, or empty text
     */
    public record Lane(int row, Client client, String note, ThemeColour noteColour) {}

    /** The ways in which a period is drawn, in the order of the legend. */
    private enum Style {
        WAITS,
        HOLDS,
        UNRECEIVED,
        LATE,
        OVERLAP,
        UNRELEASED
    }

    /** Prepares to draw in the console's language. The clients' names appear to the left of the axis, if they fit. */
    public ClientLanes(DrawingBuilder builder, TimeAxis axis) {
        this(builder, axis, Texts.forPackageOf(ClientLanes.class));
    }

    ClientLanes(DrawingBuilder builder, TimeAxis axis, Texts texts) {
        this.builder = builder;
        this.axis = axis;
        this.texts = texts;
        this.em = builder.em();
    }

    /** Draws the lanes of these clients below each other. Whatever still lasts is drawn up to the end of the axis. */
    public void draw(ClientActivity activity, List<Client> shown, double top) {
        drawAtRows(
                activity,
                IntStream.range(0, shown.size())
                        .mapToObj(row -> new Lane(row, shown.get(row), "", ThemeColour.MUTED))
                        .toList(),
                top);
    }

    /** Is the same as {@link #draw}, but the caller chooses each client's row. */
    public void drawAtRows(ClientActivity activity, List<Lane> lanes, double top) {
        Map<Integer, Double> barTops = new LinkedHashMap<>();
        for (Lane lane : lanes) {
            double y = top + (lane.row() * LANE + BAR_TOP) * em;
            barTops.put(lane.client().id(), y);
            caption(lane, y + BAR * em / 2);
            lane(lane.client(), y);
        }
        for (Overrun overrun : Overrun.allIn(activity, axis.toNanos())) {
            Double y = barTops.get(overrun.client().id());
            if (y != null) {
                overrun(overrun, y, barTops);
            }
        }
        barTops.forEach((client, y) -> faults(activity.faultsOf(client), y));
    }

    /** Returns the height in pixels that {@link #legend} needs if it starts at {@code left}. */
    public double legendHeight(double left) {
        return new ClientLanes(new DrawingBuilder(builder.width(), 0, em), axis, texts).legend(left, 0);
    }

    /** Draws the legend on as many lines as it needs, and returns its height in pixels. */
    public double legend(double left, double top) {
        double line = 1.6 * em;
        double x = left;
        double y = top;
        for (Style style : Style.values()) {
            String label = texts.text("legend." + style);
            double width = 2.4 * em + builder.widthOf(label);
            if (x > left && x + width > builder.width()) {
                x = left;
                y += line;
            }
            fill(style, x, y + (line - BAR * em) / 2, 1.4 * em);
            builder.text(x + 1.8 * em, y + line / 2, label, ThemeColour.MUTED);
            x += width;
        }
        return y + line - top;
    }

    private void lane(Client client, double y) {
        builder.line(axis.left(), y + BAR * em / 2, axis.right(), y + BAR * em / 2, ThemeColour.TRACK);
        BitSet waits = new BitSet();
        for (Wait wait : client.waits()) {
            cover(waits, wait.startNanos(), wait.endNanos().orElse(axis.toNanos()));
        }
        fill(Style.WAITS, waits, y);
        BitSet holds = new BitSet();
        for (Hold hold : client.holds()) {
            long endNanos = hold.releasedNanos().orElse(hold.goneNanos().orElse(axis.toNanos()));
            cover(holds, hold.receivedNanos(), Math.min(endNanos, hold.leaseEndNanos()));
            if (axis.x(hold.receivedNanos()) - axis.x(hold.grantedNanos()) >= 2) {
                period(Style.UNRECEIVED, hold.grantedNanos(), hold.receivedNanos(), y);
            }
        }
        fill(Style.HOLDS, holds, y);
        for (LostGrant lost : client.lostGrants()) {
            period(Style.UNRECEIVED, lost.grantedNanos(), lost.leaseEndNanos(), y);
        }
    }

    private void caption(Lane lane, double y) {
        Client client = lane.client();
        double room = axis.left() - 1.5 * em;
        if (room > 3 * em) {
            String id = Integer.toString(client.id());
            String name = client.program().isEmpty()
                    ? texts.text("client", id)
                    : texts.text("client.program", id, KeyText.escaped(client.program()));
            if (lane.note().isEmpty()) {
                builder.text(em, y, name, ThemeColour.TEXT, room);
            } else {
                builder.text(em, y - 0.6 * em, name, ThemeColour.TEXT, room);
                builder.text(em, y + 0.55 * em, lane.note(), lane.noteColour(), room);
            }
        }
    }

    /** Marks the pixels of a period, so that the number of shapes depends on the width and not on the load. */
    private void cover(BitSet pixels, long startNanos, long endNanos) {
        if (endNanos >= startNanos && axis.shows(startNanos, endNanos)) {
            int from = (int) Math.round(axis.x(startNanos));
            pixels.set(from, Math.max(from + 1, (int) Math.round(axis.x(endNanos))));
        }
    }

    private void overrun(Overrun overrun, double y, Map<Integer, Double> barTops) {
        Hold hold = overrun.hold();
        if (overrun.isReleased()) {
            period(Style.LATE, Math.max(hold.leaseEndNanos(), hold.receivedNanos()), overrun.untilNanos(), y);
        }
        if (overrun.takeover().isEmpty()) {
            return;
        }
        Takeover takeover = overrun.takeover().get();
        long fromNanos = Math.max(takeover.atNanos(), hold.receivedNanos());
        long toNanos = Math.max(fromNanos, overrun.untilNanos());
        Double other = barTops.get(takeover.client().orElse(0));
        if (other != null && axis.shows(fromNanos, fromNanos)) {
            double x = axis.x(fromNanos);
            double upper = Math.min(y, other);
            double lower = Math.max(y, other) + BAR * em;
            if (overrun.isReleased()) {
                builder.box(x, upper, axis.x(toNanos) - x, lower - upper, ThemeColour.ALARM, BAND_OPACITY);
            }
            builder.line(x, upper, x, lower, ThemeColour.ALARM, 1.5);
        }
        period(overrun.isReleased() ? Style.OVERLAP : Style.UNRELEASED, fromNanos, toNanos, y);
    }

    private void faults(List<InjectedFault> faults, double y) {
        List<FaultMarks.Mark> marks = faults.stream()
                .filter(InjectedFault::hit)
                .map(fault -> new FaultMarks.Mark(
                        fault.fault().label(),
                        fault.startNanos().orElseThrow(),
                        fault.endNanos().orElse(axis.toNanos())))
                .toList();
        new FaultMarks(builder, axis).draw(marks, y, y + BAR * em);
    }

    private void period(Style style, long startNanos, long endNanos, double y) {
        if (endNanos >= startNanos && axis.shows(startNanos, endNanos)) {
            double x = axis.x(startNanos);
            fill(style, x, y, Math.max(MIN_ALARM_PIXELS, axis.x(endNanos) - x));
        }
    }

    private void fill(Style style, BitSet pixels, double y) {
        int from = pixels.nextSetBit(0);
        while (from >= 0) {
            int to = pixels.nextClearBit(from);
            fill(style, from, y, to - from);
            from = pixels.nextSetBit(to);
        }
    }

    private void fill(Style style, double x, double y, double width) {
        double height = BAR * em;
        switch (style) {
            case WAITS -> builder.box(x, y + height / 2 - 1, width, 2, ThemeColour.WAITING);
            case HOLDS -> builder.box(x, y, width, height, ThemeColour.HELD);
            case UNRECEIVED -> builder.outline(x, y, width, height, ThemeColour.TEXT, true);
            case LATE -> builder.box(x, y, width, height, ThemeColour.EXPIRED);
            case OVERLAP -> builder.box(x, y, width, height, ThemeColour.ALARM);
            case UNRELEASED -> {
                builder.hatch(x, y, width, height, ThemeColour.ALARM);
                builder.outline(x, y, width, height, ThemeColour.ALARM, false);
            }
        }
    }
}
