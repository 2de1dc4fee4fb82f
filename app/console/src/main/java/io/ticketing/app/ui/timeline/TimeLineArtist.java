package io.ticketing.app.ui.timeline;

import io.ticketing.app.drawing.Ink;
import io.ticketing.app.drawing.Sketch;
import io.ticketing.app.drawing.Ticks;
import io.ticketing.app.insight.Bar;
import io.ticketing.app.insight.Gap;
import io.ticketing.app.words.Formats;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Draws the bars, the hand-overs between them, gaps and the axis, and knows afterwards what is where. */
final class TimeLineArtist {
    /** Sizes in ems of the drawing's text. */
    private static final double AXIS_EMS = 2;

    private static final double MAX_LANE_EMS = 2;
    private static final double LABEL_LANE_EMS = 1.18;
    private static final double TICK_EMS = 10;
    private static final double NAME_EMS = 13.6;
    private static final double MIN_LANE = 3;

    private final TimeLineViewModel model;
    private final TimeLineWords words;
    private Sketch sketch = new Sketch(1, 1, 11);
    private double laneHeight = 1;
    private double left;

    TimeLineArtist(TimeLineViewModel model, TimeLineWords words) {
        this.model = model;
        this.words = words;
    }

    /** The height at which every lane has its full one, in pixels. */
    double fullHeight(double em) {
        return (AXIS_EMS + MAX_LANE_EMS * Math.max(1, model.lanes().count())) * em;
    }

    void draw(Sketch empty) {
        sketch = empty;
        if (!model.isReady()) {
            return;
        }
        Lanes lanes = model.lanes();
        left = lanes.names().isEmpty() ? 0 : NAME_EMS * sketch.em();
        laneHeight = Math.clamp(
                (sketch.height() - axis()) / Math.max(1, lanes.count()), MIN_LANE, MAX_LANE_EMS * sketch.em());
        drawUnseen();
        drawAxis();
        drawNames(lanes);
        drawBars(lanes);
        drawHandOvers(lanes);
        model.line().gaps().forEach(this::drawGap);
    }

    private double axis() {
        return AXIS_EMS * sketch.em();
    }

    private double x(long nanos) {
        return left + (sketch.width() - left) * model.span().share(nanos);
    }

    private double y(int lane) {
        return axis() + lane * laneHeight;
    }

    private double within(double x) {
        return Math.clamp(x, left, Math.max(left, sketch.width()));
    }

    /** Before the first event that was seen nothing is known. */
    private void drawUnseen() {
        double width = within(x(model.line().fromNanos())) - left;
        if (width > 0) {
            sketch.box(left, axis(), width, sketch.height() - axis(), Ink.TRACK);
            sketch.text(left + 8, sketch.height() - 10, words.unseen(), Ink.MUTED, width - 16);
        }
    }

    private void drawAxis() {
        int most = (int) ((sketch.width() - left) / (TICK_EMS * sketch.em()));
        for (Ticks.Tick tick : Ticks.of(
                TimeUnit.NANOSECONDS.toMillis(model.span().lengthNanos()),
                model.wallAt(model.span().endNanos()),
                most)) {
            double x = left + (sketch.width() - left) * tick.share();
            sketch.line(x, axis() - 6, x, sketch.height(), Ink.LINE);
            String time = Formats.timeOfDay(tick.wallMillis());
            sketch.text(x + 3, axis() / 2, tick.isFine() ? time : time.substring(0, 8), Ink.MUTED);
        }
    }

    private void drawNames(Lanes lanes) {
        for (int lane = 0; lane < lanes.names().size(); lane++) {
            sketch.text(8, y(lane) + laneHeight / 2, lanes.names().get(lane), Ink.TEXT, left - 16);
        }
    }

    /** Bars that fall on one column of pixels are drawn once. */
    private void drawBars(Lanes lanes) {
        Map<Integer, Double> drawnTo = new HashMap<>();
        for (Placed placed : lanes.bars()) {
            double from = within(x(placed.bar().fromNanos()));
            double to = within(x(Lanes.end(placed.bar(), model.nowNanos())));
            boolean isNew = to - drawnTo.getOrDefault(placed.lane(), -1.0) >= 0.5;
            if (isNew) {
                drawnTo.put(placed.lane(), Math.max(to, from + 1));
                drawBar(placed, from, Math.max(1, to - from));
            }
        }
    }

    private void drawBar(Placed placed, double x, double width) {
        Bar bar = placed.bar();
        double gap = laneHeight > 8 ? 2 : 0.5;
        double y = y(placed.lane()) + gap;
        double height = laneHeight - 2 * gap;
        Ink ink = ink(bar);
        sketch.box(x, y, width, height, ink, bar.kind() == Bar.Kind.HOLD ? 0.85 : 0.45);
        sketch.outline(x, y, width, height, ink, !bar.beginSeen());
        if (laneHeight >= LABEL_LANE_EMS * sketch.em()) {
            write(bar, x, y + height / 2, width);
        }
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
            case FORCED, TIMED_OUT, DROPPED, RETURNED -> Ink.ALARM;
            case NOT_SEEN -> Ink.MUTED;
            case LASTS, RELEASED, GRANTED -> bar.kind() == Bar.Kind.HOLD ? Ink.HELD : Ink.WAITING;
        };
    }

    /** From the wait that was served to the hold that it became. */
    private void drawHandOvers(Lanes lanes) {
        Map<Long, Integer> holds = new HashMap<>();
        lanes.bars().stream()
                .filter(placed -> placed.bar().kind() == Bar.Kind.HOLD)
                .forEach(placed -> holds.put(placed.bar().fencingToken(), placed.lane()));
        double lastX = -10;
        for (Placed placed : lanes.bars()) {
            int to = holds.getOrDefault(placed.bar().fencingToken(), Integer.MAX_VALUE);
            double x = x(placed.bar().toNanos());
            boolean isLink = placed.bar().outcome() == Bar.Ending.GRANTED && to < placed.lane();
            if (isLink && x >= left && Math.abs(x - lastX) >= 3) {
                lastX = x;
                drawLink(x, y(placed.lane()) + laneHeight / 2, y(to) + laneHeight);
            }
        }
    }

    private void drawLink(double x, double fromY, double toY) {
        sketch.line(x, fromY, x, toY, Ink.TEXT);
        sketch.line(x, toY, x - 3, toY + 4, Ink.TEXT);
        sketch.line(x, toY, x + 3, toY + 4, Ink.TEXT);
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

    /** What is drawn at this place. */
    Optional<Bar> at(double x, double y) {
        int lane = (int) Math.floor((y - axis()) / laneHeight);
        return model.lanes().bars().stream()
                .filter(placed -> placed.lane() == lane)
                .map(Placed::bar)
                .filter(bar -> x >= x(bar.fromNanos()) - 1 && x <= x(Lanes.end(bar, model.nowNanos())) + 1)
                .findFirst();
    }

    /** Where a place lies in the span. */
    double shareAt(double x) {
        return (x - left) / Math.max(1, sketch.width() - left);
    }
}
