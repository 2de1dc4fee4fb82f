package io.ticketing.app.ui.waitgraph;

import io.ticketing.app.drawing.Ink;
import io.ticketing.app.drawing.Sketch;
import io.ticketing.app.insight.blocking.WaitLink;
import io.ticketing.app.insight.client.Subject;
import io.ticketing.app.ui.waitgraph.GraphPlan.Arrow;
import io.ticketing.app.ui.waitgraph.GraphPlan.Place;
import io.ticketing.app.ui.waitgraph.GraphPlan.Spot;
import io.ticketing.app.words.Formats;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Draws the wait graph. Arrows lead from each waiter to its key, and from the key to its holder. Clients that wait for
 * nothing are on the left.
 */
final class GraphArtist {
    /** These sizes are in ems of the drawing's text. */
    private static final double BOX = 16.5;

    private static final double GAP = 4;
    private static final double ROW = 3.2;
    private static final double BOX_HEIGHT = 2;
    private static final double ASIDE = 0.4;

    private final WaitWords words;
    private final GraphPlan plan;

    GraphArtist(WaitWords words, List<WaitLink> links, Predicate<WaitLink> isOnCycle) {
        this.words = words;
        this.plan = GraphPlan.of(links, isOnCycle);
    }

    /** Returns the required width in pixels. */
    double width(double em) {
        return (plan.columns() * (BOX + GAP) - GAP + 1) * em;
    }

    double height(double em) {
        return plan.rows() * ROW * em;
    }

    void draw(Sketch sketch) {
        plan.arrows().forEach((arrow, isCircle) -> draw(sketch, arrow, isCircle));
        plan.places().forEach((spot, place) -> {
            double top = (middle(place) - BOX_HEIGHT / 2) * sketch.em();
            switch (spot) {
                case Spot.Who who -> drawParty(sketch, who, left(place) * sketch.em(), top);
                case Spot.What what -> drawKey(sketch, what, left(place) * sketch.em(), top);
            }
        });
    }

    /** Returns the key or client whose box is at the given point, in ems. */
    Optional<Subject> at(double x, double y) {
        return plan.places().entrySet().stream()
                .filter(box -> Math.abs(x - left(box.getValue()) - BOX / 2) <= BOX / 2
                        && Math.abs(y - middle(box.getValue())) <= BOX_HEIGHT / 2)
                .findFirst()
                .map(box -> switch (box.getKey()) {
                    case Spot.Who who -> who.party().subject();
                    case Spot.What what -> new Subject.OfKey(what.key());
                });
    }

    private static double left(Place place) {
        return place.column() * (BOX + GAP) + 0.5;
    }

    private static double middle(Place place) {
        return (place.row() + 0.5) * ROW;
    }

    private void drawParty(Sketch sketch, Spot.Who who, double left, double top) {
        double em = sketch.em();
        Ink ink = plan.isWaiting(who) ? Ink.WAITING : Ink.HELD;
        sketch.box(left, top, BOX * em, BOX_HEIGHT * em, Ink.SURFACE);
        sketch.outline(left, top, BOX * em, BOX_HEIGHT * em, ink, false);
        sketch.text(left + em / 2, top + BOX_HEIGHT * em / 2, words.party(who.party()), Ink.TEXT, (BOX - 1) * em);
    }

    /** Draws a key's box, with the number of its waiters at the right end. */
    private void drawKey(Sketch sketch, Spot.What what, double left, double top) {
        double em = sketch.em();
        double middle = top + BOX_HEIGHT * em / 2;
        String waits = Formats.count(plan.waits().getOrDefault(what, 0));
        double end = BOX * em - em / 2 - sketch.widthOf(waits);
        sketch.box(left, top, BOX * em, BOX_HEIGHT * em, Ink.SURFACE);
        sketch.box(left, top, BOX * em, BOX_HEIGHT * em, Ink.TRACK);
        sketch.text(left + em / 2, middle, words.key(what.key()), Ink.ACCENT, end - em);
        sketch.text(left + end, middle, waits, Ink.MUTED);
    }

    /**
     * Draws an arrow. Arrows that point left run slightly above those that point right, and arrows that would cross
     * other boxes run between the rows.
     */
    private void draw(Sketch sketch, Arrow arrow, boolean isCircle) {
        Place from = plan.place(arrow.from());
        Place to = plan.place(arrow.to());
        int way = to.column() < from.column() ? -1 : 1;
        double fromX = left(from) + (way < 0 ? 0 : BOX);
        double toX = left(to) + (way < 0 ? BOX : 0);
        double fromY = middle(from) + way * ASIDE;
        double toY = middle(to) + way * ASIDE;
        Pen pen = new Pen(sketch, isCircle ? Ink.ALARM : Ink.MUTED, isCircle ? 2 : 1);
        if (Math.abs(to.column() - from.column()) == 1) {
            pen.arrow(fromX, fromY, toX, toY);
            return;
        }
        double between = middle(from) + way * (ROW / 2 - 0.2);
        double bend = way * GAP * 0.4;
        pen.line(fromX, fromY, fromX + bend, between);
        pen.line(fromX + bend, between, toX - bend, between);
        pen.arrow(toX - bend, between, toX, toY);
    }

    /** Draws lines between points that are given in ems. */
    private record Pen(Sketch sketch, Ink ink, double width) {
        private static final double HEAD = 0.8;

        void line(double fromX, double fromY, double toX, double toY) {
            double em = sketch.em();
            sketch.line(fromX * em, fromY * em, toX * em, toY * em, ink, width);
        }

        void arrow(double fromX, double fromY, double toX, double toY) {
            line(fromX, fromY, toX, toY);
            double angle = Math.atan2(toY - fromY, toX - fromX);
            for (double side : new double[] {-0.4, 0.4}) {
                line(toX, toY, toX - HEAD * Math.cos(angle + side), toY - HEAD * Math.sin(angle + side));
            }
        }
    }
}
