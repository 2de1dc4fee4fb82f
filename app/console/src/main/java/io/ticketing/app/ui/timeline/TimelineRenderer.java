package io.ticketing.app.ui.timeline;

import io.ticketing.app.drawing.DrawingBuilder;
import io.ticketing.app.drawing.ThemeColour;
import io.ticketing.app.drawing.Ticks;
import io.ticketing.app.insight.client.Subject;
import io.ticketing.app.insight.locks.LockSpan;
import io.ticketing.app.insight.series.Gap;
import io.ticketing.app.words.Formats;
import io.ticketing.protocol.Key;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Draws a timeline. From top to bottom it shows the axis, the holders of a key, the queue depth and the scrolling
 * lanes. After drawing, it can map coordinates to what was drawn there.
 */
final class TimelineRenderer {
    /** These sizes are in ems of the drawing's text. */
    private static final double AXIS_EMS = 2;

    private static final double HOLDER_EMS = 2.6;
    private static final double DEPTH_EMS = 9;
    private static final double LANE_EMS = 1.7;

    /** The maximum number of lanes in an exported picture. A larger picture could not be painted. */
    private static final int MAX_EXPORTED_LANES = 200;

    private static final double OVERRUN_EMS = 0.55;
    private static final double TICK_EMS = 10;
    private static final double NAME_EMS = 13.6;

    private final TimelineViewModel model;
    private final TimelineFormatter formatter;
    private DrawingBuilder builder = new DrawingBuilder(1, 1, 11);
    private int scrolledLanes;
    private double left;

    TimelineRenderer(TimelineViewModel model, TimelineFormatter formatter) {
        this.model = model;
        this.formatter = formatter;
    }

    /** Returns the height in pixels at which the lanes need no scrolling. */
    double fullHeight(double em) {
        return (AXIS_EMS
                                + fixedLanes() * HOLDER_EMS
                                + DEPTH_EMS
                                + LANE_EMS * Math.min(MAX_EXPORTED_LANES, scrollingLanes()))
                        * em
                + 1;
    }

    /**
     * Returns the number of lanes that do not scroll. The lane with a key's holders always stays above the chart of the
     * queue.
     */
    private int fixedLanes() {
        return model.isSubjectAKey() ? 1 : 0;
    }

    private int scrollingLanes() {
        return model.lanes().count() - fixedLanes();
    }

    /** Returns how many of the scrolling lanes fitted when the timeline was last drawn. */
    int lanesInSight() {
        return Math.max(1, (int) ((builder.height() - lanesTop()) / (LANE_EMS * builder.em())));
    }

    int lanesOutOfSight() {
        return Math.max(0, scrollingLanes() - lanesInSight());
    }

    void scrollTo(int lanes) {
        scrolledLanes = lanes;
    }

    private boolean isInSight(int lane) {
        int place = lane - fixedLanes() - scrolledLanes;
        return lane < fixedLanes() || (place >= 0 && place < lanesInSight());
    }

    void draw(DrawingBuilder empty) {
        builder = empty;
        if (!model.isReady()) {
            return;
        }
        Lanes lanes = model.lanes();
        left = model.isSubjectAKey() ? 0 : NAME_EMS * builder.em();

        drawAxis();
        drawUnseen();
        drawDepth();
        drawNames(lanes);
        drawBars(lanes);
        lanes.bars().forEach(this::drawOverrun);
        drawHandovers(lanes);
        model.gaps().forEach(this::drawGap);
        drawForcedReleases();
    }

    private double axis() {
        return AXIS_EMS * builder.em();
    }

    private double x(long nanos) {
        return left + (builder.width() - left) * model.span().share(nanos);
    }

    private double y(int lane) {
        return lane < fixedLanes() ? axis() : lanesTop() + (lane - fixedLanes() - scrolledLanes) * height(lane);
    }

    private double height(int lane) {
        return (lane < fixedLanes() ? HOLDER_EMS : LANE_EMS) * builder.em();
    }

    private double depthTop() {
        return axis() + fixedLanes() * HOLDER_EMS * builder.em();
    }

    private double lanesTop() {
        return model.isSubjectAKey() && !model.singleWaitsProperty().get()
                ? builder.height()
                : depthTop() + DEPTH_EMS * builder.em();
    }

    private void drawDepth() {
        DrawingBuilder area = new DrawingBuilder(builder.width() - left, lanesTop() - depthTop(), builder.em());
        model.depth().draw(area, model.span(), formatter);
        builder.put(area.build(), Math.floor(left), Math.floor(depthTop()));
    }

    /** Draws each forced release as a line across the whole chart, because the queue often shrinks at that point. */
    private void drawForcedReleases() {
        double freeFrom = left;
        for (LockSpan span : model.bars()) {
            double x = x(span.toNanos());
            if (span.outcome() == LockSpan.SpanOutcome.FORCED && x >= left && x <= builder.width()) {
                builder.line(x, axis(), x, builder.height(), ThemeColour.ALARM, 2);
                double labelX = x - builder.widthOf(formatter.forced());
                if (labelX >= freeFrom) {
                    builder.text(labelX, depthTop() + builder.em() / 2, formatter.forced(), ThemeColour.ALARM);
                }
                freeFrom = x;
            }
        }
    }

    private double within(double x) {
        return Math.clamp(x, left, Math.max(left, builder.width()));
    }

    /** Shades the time before the first observed event, for which the data is incomplete. */
    private void drawUnseen() {
        double width = within(x(model.line().fromNanos())) - left;
        if (width > 0) {
            builder.box(left, axis(), width, builder.height() - axis(), ThemeColour.TRACK, 0.5);
        }
        if (width > builder.widthOf(formatter.unseen()) + 16) {
            builder.text(left + 8, builder.height() - 1.5 * builder.em(), formatter.unseen(), ThemeColour.MUTED);
        }
    }

    private void drawAxis() {
        int max = (int) ((builder.width() - left) / (TICK_EMS * builder.em()));
        for (Ticks.Tick tick : Ticks.of(
                TimeUnit.NANOSECONDS.toMillis(model.span().lengthNanos()),
                model.wallAt(model.span().endNanos()),
                max)) {
            double x = left + (builder.width() - left) * tick.share();
            builder.line(x, axis() - 6, x, builder.height(), ThemeColour.TRACK);
            String time = Formats.timeOfDay(tick.wallMillis());
            String label = tick.isFine() ? time : Formats.clockTime(tick.wallMillis());
            if (x + builder.widthOf(label) < builder.width()) {
                builder.text(x + 3, axis() / 2, label, ThemeColour.MUTED);
            }
        }
    }

    private void drawNames(Lanes lanes) {
        for (int lane = 0; lane < lanes.keys().size(); lane++) {
            Optional<Key> key = lanes.keys().get(lane);
            if (key.isPresent() && isInSight(lane)) {
                builder.text(
                        8,
                        y(lane) + height(lane) / 2,
                        formatter.name(new Subject.OfKey(key.get())),
                        ThemeColour.TEXT,
                        left - 16);
            }
        }
    }

    /** Draws the bars. Of several bars that fall on the same pixel column, only one is drawn. */
    private void drawBars(Lanes lanes) {
        Map<Integer, Double> drawnTo = new HashMap<>();
        for (PlacedBar placed : lanes.bars()) {
            double from = within(x(placed.span().fromNanos()));
            double to = within(x(Lanes.end(placed.span(), model.nowNanos())));
            boolean isNew = to - drawnTo.getOrDefault(placed.lane(), -1.0) >= 0.5;
            if (isNew && to > left && isInSight(placed.lane())) {
                drawnTo.put(placed.lane(), Math.max(to, from + 1));
                drawBar(placed, from, Math.max(1, to - from));
            }
        }
    }

    private void drawBar(PlacedBar placed, double x, double width) {
        LockSpan span = placed.span();
        double gap = 2;
        double y = y(placed.lane()) + gap;
        double height = height(placed.lane()) - 2 * gap;
        ThemeColour colour = ink(span);
        builder.box(x, y, width, height, colour, span.kind() == LockSpan.Kind.HOLD ? 0.85 : 0.25);
        builder.outline(x, y, width, height, colour, !span.beginSeen());
        write(span, x, y + height / 2, width);
    }

    /**
     * Draws the time from the end of a lease until the holder's late release, as a strip along the bottom of the lane.
     * The next holder's bar stays visible behind the strip.
     */
    private void drawOverrun(PlacedBar placed) {
        OptionalLong releasedNanos = placed.span().lateReleaseNanos();
        double from = within(x(placed.span().toNanos()));
        if (releasedNanos.isEmpty() || from >= builder.width() || !isInSight(placed.lane())) {
            return;
        }
        double width = Math.max(2, within(x(releasedNanos.getAsLong())) - from);
        double top = overrunTop(placed.lane());
        builder.box(from, top - 1, width, OVERRUN_EMS * builder.em() + 1, ThemeColour.SURFACE);
        builder.box(from, top, width, OVERRUN_EMS * builder.em(), ThemeColour.ALARM);
    }

    private double overrunTop(int lane) {
        return y(lane) + height(lane) - 1 - OVERRUN_EMS * builder.em();
    }

    private void write(LockSpan span, double x, double y, double width) {
        boolean hasSign = width > 14 && span.outcome() != LockSpan.SpanOutcome.LASTS;
        double room = width - (hasSign ? 18 : 6);
        ThemeColour colour = span.kind() == LockSpan.Kind.HOLD ? ThemeColour.SURFACE : ThemeColour.TEXT;
        formatter.labels(span).stream()
                .filter(label -> room > builder.widthOf(label))
                .findFirst()
                .ifPresent(label -> builder.text(x + 4, y, label, colour));
        if (hasSign) {
            builder.text(x + width - 12, y, formatter.sign(span.outcome()), colour);
        }
    }

    private static ThemeColour ink(LockSpan span) {
        return switch (span.outcome()) {
            case EXPIRED -> ThemeColour.EXPIRED;
            case TIMED_OUT, DROPPED, RETURNED -> ThemeColour.ALARM;
            case NOT_SEEN -> ThemeColour.MUTED;
            case LASTS, RELEASED, FORCED, RELEASED_ELSEWHERE, GRANTED ->
                span.kind() == LockSpan.Kind.HOLD ? ThemeColour.HELD : ThemeColour.WAITING;
        };
    }

    /** Draws an arrow from each granted wait to the resulting hold. */
    private void drawHandovers(Lanes lanes) {
        Map<Long, Integer> holds = new HashMap<>();
        lanes.bars().stream()
                .filter(placed -> placed.span().kind() == LockSpan.Kind.HOLD)
                .forEach(placed -> holds.put(placed.span().fencingToken(), placed.lane()));
        double lastX = -10;
        for (PlacedBar placed : lanes.bars()) {
            int to = holds.getOrDefault(placed.span().fencingToken(), Integer.MAX_VALUE);
            double x = x(placed.span().toNanos());
            boolean isLink = placed.span().outcome() == LockSpan.SpanOutcome.GRANTED
                    && to < placed.lane()
                    && isInSight(to)
                    && isInSight(placed.lane());
            if (isLink && x >= left && Math.abs(x - lastX) >= 2 * builder.em()) {
                lastX = x;
                drawLink(x, y(placed.lane()) + height(placed.lane()) / 2, y(to) + height(to));
            }
        }
    }

    private void drawLink(double x, double fromY, double toY) {
        builder.line(x, fromY, x, toY, ThemeColour.MUTED);
        builder.line(x, toY, x - 3, toY + 4, ThemeColour.MUTED);
        builder.line(x, toY, x + 3, toY + 4, ThemeColour.MUTED);
    }

    private void drawGap(Gap gap) {
        double from = within(x(gap.fromNanos()));
        double to = within(x(gap.toNanos()));
        boolean isOutside = x(gap.toNanos()) < left || x(gap.fromNanos()) > builder.width();
        if (isOutside) {
            return;
        }
        double width = Math.max(3, to - from);
        double height = builder.height() - axis();
        builder.box(from, axis(), width, height, ThemeColour.SURFACE);
        builder.hatch(from, axis(), width, height, ThemeColour.WAITING);
        builder.text(
                Math.min(from + 4, builder.width() - 130),
                builder.height() - 10,
                formatter.gap(gap),
                ThemeColour.WAITING);
    }

    /** Returns the unobserved period that is drawn at the given x coordinate. */
    Optional<Gap> gapAt(double x) {
        return model.gaps().stream()
                .filter(gap -> x >= Math.max(left, x(gap.fromNanos()))
                        && x <= Math.max(x(gap.toNanos()), x(gap.fromNanos()) + 3))
                .findFirst();
    }

    /**
     * Returns the bar (a hold or a wait) that is drawn at the given point. The strip that marks a late release maps to
     * the hold whose lease expired.
     */
    Optional<LockSpan> at(double x, double y) {
        return overrunAt(x, y).or(() -> barAt(x, y));
    }

    private Optional<LockSpan> overrunAt(double x, double y) {
        return model.lanes().bars().stream()
                .filter(placed -> isInSight(placed.lane())
                        && y >= overrunTop(placed.lane())
                        && y < y(placed.lane()) + height(placed.lane()))
                .map(PlacedBar::span)
                .filter(span -> span.lateReleaseNanos().isPresent()
                        && x >= x(span.toNanos())
                        && x <= x(span.lateReleaseNanos().getAsLong()))
                .findFirst();
    }

    private Optional<LockSpan> barAt(double x, double y) {
        return model.lanes().bars().stream()
                .filter(placed -> isInSight(placed.lane())
                        && y >= y(placed.lane())
                        && y < y(placed.lane()) + height(placed.lane()))
                .map(PlacedBar::span)
                .filter(span -> x >= x(span.fromNanos()) - 1 && x <= x(Lanes.end(span, model.nowNanos())) + 1)
                .findFirst();
    }

    /** Returns whether the point lies in the chart of the queue depth. */
    boolean isDepthAt(double x, double y) {
        return x >= left && y >= depthTop() && y < lanesTop();
    }

    /** Converts an x coordinate to a relative position in the displayed time range: 0 at the start and 1 at the end. */
    double shareAt(double x) {
        return (x - left) / Math.max(1, builder.width() - left);
    }
}
