package io.ticketing.app.console.views.learn.classroom;

import io.ticketing.app.learn.classroom.ClassRoster;
import io.ticketing.app.learn.classroom.ClassState;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.DrawingElement;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import java.time.Duration;
import java.util.function.BiConsumer;

/**
 * Draws a class: the holder at the top, the queue below it as numbered cards, and the idle learners at the bottom as
 * plain names. The picture is meant for a projector, so its text grows with the space and not with the text size setting.
 */
final class ClassRenderer {
    private static final double MIN_WIDTH_UNITS = 34;
    private static final double MIN_HEIGHT_UNITS = 26;
    private static final double HOLDER_UNITS = 4.6;
    private static final double HEADING_UNITS = 2;
    private static final double MARGIN = 12;

    private final Texts texts = Texts.forPackageOf(ClassRenderer.class);
    private final DrawingBuilder builder;
    /** The font size of a heading, from which the other sizes are derived. */
    private final double unit;

    private final double width;

    private ClassRenderer(DrawingBuilder builder) {
        this.builder = builder;
        this.unit = Math.min(builder.width() / MIN_WIDTH_UNITS, builder.height() / MIN_HEIGHT_UNITS);
        this.width = builder.width() - 2 * MARGIN;
    }

    static void draw(DrawingBuilder builder, ClassState state) {
        if (Math.min(builder.width(), builder.height()) > 2 * MARGIN) {
            ClassRenderer renderer = new ClassRenderer(builder);
            state.holder().ifPresentOrElse(renderer::drawHolder, renderer::drawFreeKey);
            renderer.drawLearners(state);
        }
    }

    private void drawFreeKey() {
        builder.outline(MARGIN, MARGIN, width, HOLDER_UNITS * unit, ThemeColour.MUTED, true);
        centred(HOLDER_UNITS / 2, texts.text("free", ClassRoster.KEY.text()), 1.6, false);
    }

    private void drawHolder(ClassState.Holder holder) {
        boolean hasEnded = holder.leftSeconds() == 0;
        ThemeColour colour = hasEnded ? ThemeColour.EXPIRED : ThemeColour.HELD;
        double barHeight = unit / 3;
        double barWidth = width * holder.leftSeconds() / Math.max(1, holder.leaseSeconds());
        builder.box(MARGIN, MARGIN, width, HOLDER_UNITS * unit, colour, 0.15);
        builder.box(MARGIN, MARGIN + HOLDER_UNITS * unit - barHeight, barWidth, barHeight, colour);
        centred(1.4, holder.name(), 2, true);
        String token = Formats.unsigned(holder.fencingToken());
        centred(
                3.3,
                texts.text(
                        hasEnded ? "expired" : "held",
                        ClassRoster.KEY.text(),
                        token,
                        Formats.duration(Duration.ofSeconds(holder.leftSeconds()))),
                1.1,
                false);
    }

    private void centred(double yUnits, String text, double sizeUnits, boolean isBold) {
        builder.add(new DrawingElement.CentredText(
                builder.width() / 2, MARGIN + yUnits * unit, text, ThemeColour.TEXT, sizeUnits * unit, isBold));
    }

    private void drawLearners(ClassState state) {
        double heading = HEADING_UNITS * unit;
        double queueTop = MARGIN + HOLDER_UNITS * unit + heading;
        int learners =
                state.waiters().size() + state.idle().size() + (state.holder().isPresent() ? 1 : 0);
        NameGrid grid = NameGrid.fitting(learners, width, builder.height() - queueTop - heading, 1.3 * unit);
        int queueRows = Math.min(grid.rowsFor(state.waiters().size()), grid.rows() - 1);
        int idleRows = Math.min(grid.rowsFor(state.idle().size()), grid.rows() - queueRows);
        double idleTop = builder.height() - idleRows * grid.rowHeight();

        drawHeading(queueTop, texts.text("queue", state.waiters().size()), ThemeColour.TEXT);
        drawCells(
                grid,
                queueTop,
                queueRows,
                state.waiters().size(),
                (cell, index) -> drawWaiter(cell, index + 1, state.waiters().get(index)));
        builder.box(MARGIN, idleTop - 0.85 * heading, width, 1, ThemeColour.LINE);
        drawHeading(idleTop, texts.text("idle", state.idle().size()), ThemeColour.MUTED);
        drawCells(
                grid,
                idleTop,
                idleRows,
                state.idle().size(),
                (cell, index) -> drawName(cell, 0, state.idle().get(index), ThemeColour.MUTED));
    }

    private void drawHeading(double bottom, String text, ThemeColour colour) {
        builder.add(new DrawingElement.Text(MARGIN, bottom - 0.8 * unit, text, colour, unit, text));
    }

    /** Draws a cell for each learner. If they do not all fit, the last cell counts the rest. */
    private void drawCells(
            NameGrid grid, double top, int rows, int learners, BiConsumer<DrawingBuilder, Integer> content) {
        int cells = Math.min(learners, rows * grid.columns());
        double gap = grid.fontSize() / 6;
        for (int index = 0; index < cells; index++) {
            DrawingBuilder cell = builder.part(grid.cellWidth() - gap, grid.rowHeight() - gap, grid.fontSize());
            if (index == cells - 1 && cells < learners) {
                cell.text(gap, cell.height() / 2, texts.text("more", learners - index), ThemeColour.TEXT);
            } else {
                content.accept(cell, index);
            }
            int row = index / grid.columns();
            int column = index % grid.columns();
            builder.put(cell.build(), MARGIN + column * grid.cellWidth(), top + row * grid.rowHeight());
        }
    }

    private static void drawWaiter(DrawingBuilder cell, int position, String name) {
        double badge = 1.7 * cell.em();
        cell.box(0, 0, cell.width(), cell.height(), ThemeColour.WAITING, 0.15);
        cell.box(0, 0, badge, cell.height(), ThemeColour.WAITING);
        cell.add(new DrawingElement.CentredText(
                badge / 2, cell.height() / 2, Integer.toString(position), ThemeColour.SURFACE, 0.85 * cell.em(), true));
        drawName(cell, badge + cell.em() / 4, name, ThemeColour.TEXT);
    }

    /** Cuts a long name in the middle, because the number that tells equal names apart is at its end. */
    private static void drawName(DrawingBuilder cell, double x, String name, ThemeColour colour) {
        cell.textCutInMiddle(x, cell.height() / 2, name, colour, cell.width() - x);
    }
}
