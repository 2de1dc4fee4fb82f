package io.ticketing.app.console.views.overview;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import javafx.geometry.Orientation;
import javafx.scene.control.Labeled;
import javafx.scene.layout.Region;

/** Lays out the titles of a table of the past, or the cells of one row. */
final class PastLine extends Region {
    private static final double OPENER_EMS = 1.8;

    private final Labeled opener;
    private final Map<PastColumn, Labeled> cells;
    private final List<PastColumn> expendable;
    private final boolean isHeader;
    private boolean hasDates;

    /**
     * Creates a line.
     *
     * @param opener stands before the columns, and has the font by which they are measured
     * @param cells if these have no subject, the title takes the rest of the line
     */
    PastLine(Labeled opener, Map<PastColumn, Labeled> cells, List<PastColumn> expendable, boolean isHeader) {
        this.opener = opener;
        this.cells = cells;
        this.expendable = expendable;
        this.isHeader = isHeader;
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
    public Orientation getContentBias() {
        return Orientation.HORIZONTAL;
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
        int lines = width >= 0 && hasSecondLine(widthsIn(width)) ? 2 : 1;
        return snappedTopInset() + lines * lineHeight() + snappedBottomInset();
    }

    private double lineHeight() {
        return snapSizeY(Objects.requireNonNull(cells.get(PastColumn.BEGAN)).prefHeight(-1));
    }

    private double em() {
        return opener.getFont().getSize();
    }

    private Map<PastColumn, Double> widthsIn(double width) {
        return PastColumn.fit(
                (width - snappedLeftInset() - snappedRightInset()) / em() - OPENER_EMS, hasDates, expendable);
    }

    /** Who has done what and why is the point of a row, so it moves to a second line instead of being cut. */
    private boolean hasSecondLine(Map<PastColumn, Double> widths) {
        Labeled outcome = cells.get(PastColumn.OUTCOME);
        return !isHeader
                && outcome != null
                && !outcome.getText().isEmpty()
                && outcome.prefWidth(-1) > widths.getOrDefault(PastColumn.OUTCOME, 0.0) * em();
    }

    @Override
    protected void layoutChildren() {
        double em = em();
        double right = getWidth() - snappedRightInset();
        double x = snappedLeftInset();
        place(opener, x, 0, OPENER_EMS * em, false);
        x += OPENER_EMS * em;
        Map<PastColumn, Double> widths = widthsIn(getWidth());
        double left = x;
        for (Map.Entry<PastColumn, Labeled> cell : cells.entrySet()) {
            boolean isBelow = cell.getKey() == PastColumn.OUTCOME && hasSecondLine(widths);
            boolean takesRest =
                    isBelow || (cell.getKey() == PastColumn.TITLE && !cells.containsKey(PastColumn.SUBJECT));
            x = isBelow ? left : x;
            double width = takesRest ? right - x : widths.getOrDefault(cell.getKey(), 0.0) * em;
            cell.getValue().setVisible(width > 0);
            if (width > 0) {
                place(cell.getValue(), x, isBelow ? 1 : 0, width, cell.getKey().isFigure());
                x += width + cell.getKey().gapEms() * em;
            }
        }
    }

    /** A link is only as wide as its text, so that a click beside it opens the row. */
    private void place(Labeled cell, double x, int line, double columnWidth, boolean isAtRight) {
        double width = snapSizeX(Math.min(columnWidth, cell.prefWidth(-1)));
        double height = snapSizeY(cell.prefHeight(-1));
        cell.resizeRelocate(
                snapPositionX(isAtRight ? x + columnWidth - width : x),
                snapPositionY(snappedTopInset() + (line + 0.5) * lineHeight() - height / 2),
                width,
                height);
    }
}
