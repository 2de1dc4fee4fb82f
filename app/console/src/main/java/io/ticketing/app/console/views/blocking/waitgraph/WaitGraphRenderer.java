package io.ticketing.app.console.views.blocking.waitgraph;

import io.ticketing.app.console.views.blocking.waitgraph.GraphLayout.Arrow;
import io.ticketing.app.console.views.blocking.waitgraph.GraphLayout.GridPosition;
import io.ticketing.app.console.views.blocking.waitgraph.GraphLayout.Vertex;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.statistics.blocking.WaitLink;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import io.ticketing.app.operations.platform.words.Formats;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Draws the wait graph. Arrows lead from each waiter to its key, and from the key to its holder. Clients that wait for
 * nothing are on the left.
 */
final class WaitGraphRenderer {
    /** These sizes are in ems of the drawing's text. */
    private static final double MIN_BOX = 11;

    private static final double MAX_BOX = 30;
    private static final double GAP = 4;
    private static final double ROW = 3.2;
    private static final double BOX_HEIGHT = 2;
    private static final double ASIDE = 0.4;

    private final WaitGraphFormatter formatter;
    private final GraphLayout layout;
    private final double boxWidth;

    /** Creates a renderer whose boxes share the available width, as long as their names stay readable. */
    WaitGraphRenderer(
            WaitGraphFormatter formatter, List<WaitLink> links, Predicate<WaitLink> isOnCycle, double availableEms) {
        this.formatter = formatter;
        this.layout = GraphLayout.of(links, isOnCycle);
        this.boxWidth = Math.clamp(
                Math.floor((availableEms - 1 + GAP) / Math.max(1, layout.columns()) - GAP), MIN_BOX, MAX_BOX);
    }

    /** Returns the required width in pixels. */
    double width(double em) {
        return (layout.columns() * (boxWidth + GAP) - GAP + 1) * em;
    }

    double height(double em) {
        return layout.rows() * ROW * em;
    }

    void draw(DrawingBuilder builder) {
        layout.arrows().forEach((arrow, isCircle) -> draw(builder, arrow, isCircle));
        layout.positions().forEach((vertex, position) -> {
            double top = (middle(position) - BOX_HEIGHT / 2) * builder.em();
            switch (vertex) {
                case Vertex.ClientVertex who -> drawParty(builder, who, left(position) * builder.em(), top);
                case Vertex.KeyVertex what -> drawKey(builder, what, left(position) * builder.em(), top);
            }
        });
    }

    /** Returns the key or client whose box is at the given point, in ems. */
    Optional<Subject> at(double x, double y) {
        return layout.positions().entrySet().stream()
                .filter(box -> Math.abs(x - left(box.getValue()) - boxWidth / 2) <= boxWidth / 2
                        && Math.abs(y - middle(box.getValue())) <= BOX_HEIGHT / 2)
                .findFirst()
                .map(box -> switch (box.getKey()) {
                    case Vertex.ClientVertex vertex -> vertex.snapshot().subject();
                    case Vertex.KeyVertex what -> new Subject.OfKey(what.key());
                });
    }

    private double left(GridPosition position) {
        return position.column() * (boxWidth + GAP) + 0.5;
    }

    private static double middle(GridPosition position) {
        return (position.row() + 0.5) * ROW;
    }

    private void drawParty(DrawingBuilder builder, Vertex.ClientVertex vertex, double left, double top) {
        double em = builder.em();
        ThemeColour colour = layout.isWaiting(vertex) ? ThemeColour.WAITING : ThemeColour.HELD;
        builder.box(left, top, boxWidth * em, BOX_HEIGHT * em, ThemeColour.SURFACE);
        builder.outline(left, top, boxWidth * em, BOX_HEIGHT * em, colour, false);
        builder.textCutInMiddle(
                left + em / 2,
                top + BOX_HEIGHT * em / 2,
                formatter.client(vertex.snapshot()),
                ThemeColour.TEXT,
                (boxWidth - 1) * em);
    }

    /** Draws a key's box, with the number of its waiters at the right end. */
    private void drawKey(DrawingBuilder builder, Vertex.KeyVertex vertex, double left, double top) {
        double em = builder.em();
        double middle = top + BOX_HEIGHT * em / 2;
        String waits = Formats.count(layout.waits().getOrDefault(vertex, 0));
        double end = boxWidth * em - em / 2 - builder.widthOf(waits);
        builder.box(left, top, boxWidth * em, BOX_HEIGHT * em, ThemeColour.SURFACE);
        builder.box(left, top, boxWidth * em, BOX_HEIGHT * em, ThemeColour.TRACK);
        builder.textCutInMiddle(left + em / 2, middle, formatter.key(vertex.key()), ThemeColour.ACCENT, end - em);
        builder.text(left + end, middle, waits, ThemeColour.MUTED);
    }

    /**
     * Draws an arrow. Arrows that point left run slightly above those that point right, and arrows that would cross
     * other boxes run between the rows.
     */
    private void draw(DrawingBuilder builder, Arrow arrow, boolean isCircle) {
        GridPosition from = layout.positionOf(arrow.from());
        GridPosition to = layout.positionOf(arrow.to());
        int way = to.column() < from.column() ? -1 : 1;
        double fromX = left(from) + (way < 0 ? 0 : boxWidth);
        double toX = left(to) + (way < 0 ? boxWidth : 0);
        double fromY = middle(from) + way * ASIDE;
        double toY = middle(to) + way * ASIDE;
        Pen pen = new Pen(builder, isCircle ? ThemeColour.ALARM : ThemeColour.MUTED, isCircle ? 2 : 1);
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
    private record Pen(DrawingBuilder builder, ThemeColour colour, double width) {
        private static final double HEAD = 0.8;

        void line(double fromX, double fromY, double toX, double toY) {
            double em = builder.em();
            builder.line(fromX * em, fromY * em, toX * em, toY * em, colour, width);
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
