package io.ticketing.app.ui.timeline;

import io.ticketing.app.drawing.Ink;
import io.ticketing.app.drawing.Sketch;
import io.ticketing.app.drawing.Ticks;
import io.ticketing.app.insight.client.Subject;
import io.ticketing.app.insight.locks.Bar;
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
final class TimeLineArtist {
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

    private final TimeLineViewModel model;
    private final TimeLineWords words;
    private Sketch sketch = new Sketch(1, 1, 11);
    private int scrolledLanes;
    private double left;

    TimeLineArtist(TimeLineViewModel model, TimeLineWords words) {
        this.model = model;
        this.words = words;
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

    /** Returns the number of lanes that do not scroll. The holders of a key always stay above the queue. */
    private int fixedLanes() {
        return model.isOfKey() ? 1 : 0;
    }

    private int scrollingLanes() {
        return model.lanes().count() - fixedLanes();
    }

    /** Returns how many of the scrolling lanes fitted when the timeline was last drawn. */
    int lanesInSight() {
        return Math.max(1, (int) ((sketch.height() - lanesTop()) / (LANE_EMS * sketch.em())));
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

    void draw(Sketch empty) {
        sketch = empty;
        if (!model.isReady()) {
            return;
        }
        Lanes lanes = model.lanes();
        left = model.isOfKey() ? 0 : NAME_EMS * sketch.em();

        drawAxis();
        drawUnseen();
        drawDepth();
        drawNames(lanes);
        drawBars(lanes);
        lanes.bars().forEach(this::drawOverrun);
        drawHandOvers(lanes);
        model.gaps().forEach(this::drawGap);
        drawForcedReleases();
    }

    private double axis() {
        return AXIS_EMS * sketch.em();
    }

    private double x(long nanos) {
        return left + (sketch.width() - left) * model.span().share(nanos);
    }

    private double y(int lane) {
        return lane < fixedLanes() ? axis() : lanesTop() + (lane - fixedLanes() - scrolledLanes) * height(lane);
    }

    private double height(int lane) {
        return (lane < fixedLanes() ? HOLDER_EMS : LANE_EMS) * sketch.em();
    }

    private double depthTop() {
        return axis() + fixedLanes() * HOLDER_EMS * sketch.em();
    }

    private double lanesTop() {
        return model.isOfKey() && !model.singleWaitsProperty().get()
                ? sketch.height()
                : depthTop() + DEPTH_EMS * sketch.em();
    }

    private void drawDepth() {
        Sketch area = new Sketch(sketch.width() - left, lanesTop() - depthTop(), sketch.em());
        model.depth().draw(area, model.span(), words);
        sketch.put(area.done(), Math.floor(left), Math.floor(depthTop()));
    }

    /** Draws each forced release as a line across the whole chart, because the queue often shrinks at that point. */
    private void drawForcedReleases() {
        double freeFrom = left;
        for (Bar bar : model.bars()) {
            double x = x(bar.toNanos());
            if (bar.outcome() == Bar.Ending.FORCED && x >= left && x <= sketch.width()) {
                sketch.line(x, axis(), x, sketch.height(), Ink.ALARM, 2);
                double labelX = x - sketch.widthOf(words.forced());
                if (labelX >= freeFrom) {
                    sketch.text(labelX, depthTop() + sketch.em() / 2, words.forced(), Ink.ALARM);
                }
                freeFrom = x;
            }
        }
    }

    private double within(double x) {
        return Math.clamp(x, left, Math.max(left, sketch.width()));
    }

    /** Shades the time before the first observed event, for which the data is incomplete. */
    private void drawUnseen() {
        double width = within(x(model.line().fromNanos())) - left;
        if (width > 0) {
            sketch.box(left, axis(), width, sketch.height() - axis(), Ink.TRACK, 0.5);
        }
        if (width > sketch.widthOf(words.unseen()) + 16) {
            sketch.text(left + 8, sketch.height() - 1.5 * sketch.em(), words.unseen(), Ink.MUTED);
        }
    }

    private void drawAxis() {
        int most = (int) ((sketch.width() - left) / (TICK_EMS * sketch.em()));
        for (Ticks.Tick tick : Ticks.of(
                TimeUnit.NANOSECONDS.toMillis(model.span().lengthNanos()),
                model.wallAt(model.span().endNanos()),
                most)) {
            double x = left + (sketch.width() - left) * tick.share();
            sketch.line(x, axis() - 6, x, sketch.height(), Ink.TRACK);
            String time = Formats.timeOfDay(tick.wallMillis());
            String label = tick.isFine() ? time : Formats.clockTime(tick.wallMillis());
            if (x + sketch.widthOf(label) < sketch.width()) {
                sketch.text(x + 3, axis() / 2, label, Ink.MUTED);
            }
        }
    }

    private void drawNames(Lanes lanes) {
        for (int lane = 0; lane < lanes.keys().size(); lane++) {
            Optional<Key> key = lanes.keys().get(lane);
            if (key.isPresent() && isInSight(lane)) {
                sketch.text(
                        8, y(lane) + height(lane) / 2, words.name(new Subject.OfKey(key.get())), Ink.TEXT, left - 16);
            }
        }
    }

    /** Draws the bars. Of several bars that fall on the same pixel column, only one is drawn. */
    private void drawBars(Lanes lanes) {
        Map<Integer, Double> drawnTo = new HashMap<>();
        for (PlacedBar placed : lanes.bars()) {
            double from = within(x(placed.bar().fromNanos()));
            double to = within(x(Lanes.end(placed.bar(), model.nowNanos())));
            boolean isNew = to - drawnTo.getOrDefault(placed.lane(), -1.0) >= 0.5;
            if (isNew && to > left && isInSight(placed.lane())) {
                drawnTo.put(placed.lane(), Math.max(to, from + 1));
                drawBar(placed, from, Math.max(1, to - from));
            }
        }
    }

    private void drawBar(PlacedBar placed, double x, double width) {
        Bar bar = placed.bar();
        double gap = 2;
        double y = y(placed.lane()) + gap;
        double height = height(placed.lane()) - 2 * gap;
        Ink ink = ink(bar);
        sketch.box(x, y, width, height, ink, bar.kind() == Bar.Kind.HOLD ? 0.85 : 0.25);
        sketch.outline(x, y, width, height, ink, !bar.beginSeen());
        write(bar, x, y + height / 2, width);
    }

    /**
     * Draws work past the end of the lease as a strip along the bottom of the lane, so that the next holder's bar stays
     * visible behind it.
     */
    private void drawOverrun(PlacedBar placed) {
        OptionalLong releasedNanos = placed.bar().lateReleaseNanos();
        double from = within(x(placed.bar().toNanos()));
        if (releasedNanos.isEmpty() || from >= sketch.width() || !isInSight(placed.lane())) {
            return;
        }
        double width = Math.max(2, within(x(releasedNanos.getAsLong())) - from);
        double top = overrunTop(placed.lane());
        sketch.box(from, top - 1, width, OVERRUN_EMS * sketch.em() + 1, Ink.SURFACE);
        sketch.box(from, top, width, OVERRUN_EMS * sketch.em(), Ink.ALARM);
    }

    private double overrunTop(int lane) {
        return y(lane) + height(lane) - 1 - OVERRUN_EMS * sketch.em();
    }

    private void write(Bar bar, double x, double y, double width) {
        boolean hasSign = width > 14 && bar.outcome() != Bar.Ending.LASTS;
        double room = width - (hasSign ? 18 : 6);
        Ink ink = bar.kind() == Bar.Kind.HOLD ? Ink.SURFACE : Ink.TEXT;
        words.labels(bar).stream()
                .filter(label -> room > sketch.widthOf(label))
                .findFirst()
                .ifPresent(label -> sketch.text(x + 4, y, label, ink));
        if (hasSign) {
            sketch.text(x + width - 12, y, words.sign(bar.outcome()), ink);
        }
    }

    private static Ink ink(Bar bar) {
        return switch (bar.outcome()) {
            case EXPIRED -> Ink.EXPIRED;
            case TIMED_OUT, DROPPED, RETURNED -> Ink.ALARM;
            case NOT_SEEN -> Ink.MUTED;
            case LASTS, RELEASED, FORCED, RELEASED_ELSEWHERE, GRANTED ->
                bar.kind() == Bar.Kind.HOLD ? Ink.HELD : Ink.WAITING;
        };
    }

    /** Draws an arrow from each granted wait to the resulting hold. */
    private void drawHandOvers(Lanes lanes) {
        Map<Long, Integer> holds = new HashMap<>();
        lanes.bars().stream()
                .filter(placed -> placed.bar().kind() == Bar.Kind.HOLD)
                .forEach(placed -> holds.put(placed.bar().fencingToken(), placed.lane()));
        double lastX = -10;
        for (PlacedBar placed : lanes.bars()) {
            int to = holds.getOrDefault(placed.bar().fencingToken(), Integer.MAX_VALUE);
            double x = x(placed.bar().toNanos());
            boolean isLink = placed.bar().outcome() == Bar.Ending.GRANTED
                    && to < placed.lane()
                    && isInSight(to)
                    && isInSight(placed.lane());
            if (isLink && x >= left && Math.abs(x - lastX) >= 2 * sketch.em()) {
                lastX = x;
                drawLink(x, y(placed.lane()) + height(placed.lane()) / 2, y(to) + height(to));
            }
        }
    }

    private void drawLink(double x, double fromY, double toY) {
        sketch.line(x, fromY, x, toY, Ink.MUTED);
        sketch.line(x, toY, x - 3, toY + 4, Ink.MUTED);
        sketch.line(x, toY, x + 3, toY + 4, Ink.MUTED);
    }

    private void drawGap(Gap gap) {
        double from = within(x(gap.fromNanos()));
        double to = within(x(gap.toNanos()));
        boolean isOutside = x(gap.toNanos()) < left || x(gap.fromNanos()) > sketch.width();
        if (isOutside) {
            return;
        }
        double width = Math.max(3, to - from);
        double height = sketch.height() - axis();
        sketch.box(from, axis(), width, height, Ink.SURFACE);
        sketch.hatch(from, axis(), width, height, Ink.WAITING);
        sketch.text(Math.min(from + 4, sketch.width() - 130), sketch.height() - 10, words.gap(gap), Ink.WAITING);
    }

    /** Returns the gap that is drawn at the given x coordinate. */
    Optional<Gap> gapAt(double x) {
        return model.gaps().stream()
                .filter(gap -> x >= Math.max(left, x(gap.fromNanos()))
                        && x <= Math.max(x(gap.toNanos()), x(gap.fromNanos()) + 3))
                .findFirst();
    }

    /** Returns the bar that is drawn at the given point. A strip of work past the lease maps to its expired hold. */
    Optional<Bar> at(double x, double y) {
        return overrunAt(x, y).or(() -> barAt(x, y));
    }

    private Optional<Bar> overrunAt(double x, double y) {
        return model.lanes().bars().stream()
                .filter(placed -> isInSight(placed.lane())
                        && y >= overrunTop(placed.lane())
                        && y < y(placed.lane()) + height(placed.lane()))
                .map(PlacedBar::bar)
                .filter(bar -> bar.lateReleaseNanos().isPresent()
                        && x >= x(bar.toNanos())
                        && x <= x(bar.lateReleaseNanos().getAsLong()))
                .findFirst();
    }

    private Optional<Bar> barAt(double x, double y) {
        return model.lanes().bars().stream()
                .filter(placed -> isInSight(placed.lane())
                        && y >= y(placed.lane())
                        && y < y(placed.lane()) + height(placed.lane()))
                .map(PlacedBar::bar)
                .filter(bar -> x >= x(bar.fromNanos()) - 1 && x <= x(Lanes.end(bar, model.nowNanos())) + 1)
                .findFirst();
    }

    /** Returns whether the point lies in the chart of the queue depth. */
    boolean isDepthAt(double x, double y) {
        return x >= left && y >= depthTop() && y < lanesTop();
    }

    /** Converts an x coordinate to a relative position in the span. */
    double shareAt(double x) {
        return (x - left) / Math.max(1, sketch.width() - left);
    }
}
