package io.ticketing.app.console.views.overview;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import javafx.scene.control.Labeled;
import javafx.scene.layout.Region;

/** Lays out the titles of a table of the past, or the cells of one row. */
final class PastLine extends Region {
    private static final double OPENER_EMS = 1.8;

    private final Labeled opener;
    private final Map<PastColumn, Labeled> cells;
    private final List<PastColumn> expendable;
    private boolean hasDates;

    /**
     * Creates a line.
     *
     * @param opener stands before the columns, and has the font by which they are measured
     * @param cells if these have no subject, the title takes the rest of the line
     */
    PastLine(Labeled opener, Map<PastColumn, Labeled> cells, List<PastColumn> expendable) {
        this.opener = opener;
        this.cells = cells;
        this.expendable = expendable;
        getStyleClass().add("past-line");
        getChildren().add(opener);
        getChildren().addAll(cells.values());
    }

    void setDated(boolean next) {
        if (hasDates != next) {
            hasDates = next;
            requestLayout();
        }
    }

    @Override
    protected double computeMinWidth(double height) {
        return 0;
    }

    @Override
    protected double computeMinHeight(double width) {
        return computePrefHeight(width);
    }

    @Override
    protected double computePrefHeight(double width) {
        return snappedTopInset()
                + snapSizeY(Objects.requireNonNull(cells.get(PastColumn.BEGAN)).prefHeight(-1))
                + snappedBottomInset();
    }

    @Override
    protected void layoutChildren() {
        double em = opener.getFont().getSize();
        double right = getWidth() - snappedRightInset();
        double x = snappedLeftInset();
        place(opener, x, OPENER_EMS * em, false);
        x += OPENER_EMS * em;
        Map<PastColumn, Double> widths = PastColumn.fit((right - x) / em, hasDates, expendable);
        for (Map.Entry<PastColumn, Labeled> cell : cells.entrySet()) {
            boolean takesRest = cell.getKey() == PastColumn.TITLE && !cells.containsKey(PastColumn.SUBJECT);
            double width = takesRest ? right - x : widths.getOrDefault(cell.getKey(), 0.0) * em;
            cell.getValue().setVisible(width > 0);
            if (width > 0) {
                place(cell.getValue(), x, width, cell.getKey().isFigure());
                x += width + cell.getKey().gapEms() * em;
            }
        }
    }

    /** A link is only as wide as its text, so that a click beside it opens the row. */
    private void place(Labeled cell, double x, double columnWidth, boolean isAtRight) {
        double width = snapSizeX(Math.min(columnWidth, cell.prefWidth(-1)));
        double height = snapSizeY(cell.prefHeight(-1));
        cell.resizeRelocate(
                snapPositionX(isAtRight ? x + columnWidth - width : x),
                snapPositionY((getHeight() - height) / 2),
                width,
                height);
    }
}
