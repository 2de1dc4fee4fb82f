package io.ticketing.app.console.views.overview;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javafx.geometry.Orientation;
import javafx.scene.control.Labeled;
import javafx.scene.layout.Region;

/** Lays out the titles of a table of the past, or the cells of one row. */
sealed class PastLine extends Region permits PastHeader, PastSummary {
    private static final double OPENER_EMS = 1.8;

    private final Labeled opener;
    private final Map<PastColumn, Labeled> cells = new EnumMap<>(PastColumn.class);
    private PastLayout layout = new PastLayout(List.of(), OverviewRange.HOUR, false);
    private Map<PastColumn, Double> fitted = Map.of();
    private double fittedEms = Double.NaN;

    /** Creates a line. {@code opener} stands before the columns, and has the font by which they are measured. */
    PastLine(Labeled opener) {
        this.opener = opener;
        getStyleClass().add("past-line");
        getChildren().add(opener);
    }

    /** Adds the next cell. In a line without a subject, the title takes the rest of the width. */
    final void add(PastColumn column, Labeled cell) {
        cells.put(column, cell);
        getChildren().add(cell);
    }

    final Map<PastColumn, Labeled> cells() {
        return cells;
    }

    final void follow(PastLayout next) {
        if (!layout.equals(next)) {
            layout = next;
            fittedEms = Double.NaN;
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
        boolean hasSecondLine = width >= 0
                && (isBelow(PastColumn.BEGAN, widthsIn(width)) || isBelow(PastColumn.OUTCOME, widthsIn(width)));
        int lines = hasSecondLine ? 2 : 1;
        return snappedTopInset() + lines * lineHeight() + snappedBottomInset();
    }

    private double lineHeight() {
        return snapSizeY(Objects.requireNonNull(cells.get(PastColumn.BEGAN)).prefHeight(-1));
    }

    private double em() {
        return opener.getFont().getSize();
    }

    /** Each box around a line asks for its height several times in one layout pass. */
    private Map<PastColumn, Double> widthsIn(double width) {
        double ems = (width - snappedLeftInset() - snappedRightInset()) / em() - OPENER_EMS;
        if (ems != fittedEms) {
            fittedEms = ems;
            fitted = layout.fit(ems);
        }
        return fitted;
    }

    /** When, who and why are the point of a row, so they move to a second line instead of being cut or left out. */
    private boolean isBelow(PastColumn column, Map<PastColumn, Double> widths) {
        Labeled cell = cells.get(column);
        if (column != PastColumn.OUTCOME || cell == null) {
            return column == PastColumn.BEGAN && !widths.containsKey(column);
        }
        return this instanceof PastSummary
                && !cell.getText().isEmpty()
                && cell.prefWidth(-1) > widths.getOrDefault(column, 0.0) * em();
    }

    @Override
    protected void layoutChildren() {
        double em = em();
        double right = getWidth() - snappedRightInset();
        double x = snappedLeftInset();
        place(opener, x, 0, OPENER_EMS * em, false);
        x += OPENER_EMS * em;
        Map<PastColumn, Double> widths = widthsIn(getWidth());
        double belowX = x;
        for (Map.Entry<PastColumn, Labeled> entry : cells.entrySet()) {
            PastColumn column = entry.getKey();
            Labeled cell = entry.getValue();
            boolean isBelow = isBelow(column, widths);
            cell.setVisible(isBelow || widths.containsKey(column));
            if (isBelow) {
                place(cell, belowX, 1, right - belowX, false);
                belowX += cell.getWidth() + column.gapEms() * em;
            } else if (cell.isVisible()) {
                boolean takesRest = column == PastColumn.TITLE && !cells.containsKey(PastColumn.SUBJECT);
                double width = takesRest ? right - x : widths.getOrDefault(column, 0.0) * em;
                place(cell, x, 0, width, column.isFigure());
                x += width + column.gapEms() * em;
            }
        }
    }

    /** A link is only as wide as its text, so that a click beside it opens the row. */
    private void place(Labeled cell, double x, int line, double columnWidth, boolean isAtRight) {
        // A figure's arrow stands in the gap after its column, so that the figures stay aligned.
        double arrow =
                isAtRight && cell.getGraphic() != null ? cell.getGraphic().prefWidth(-1) + cell.getGraphicTextGap() : 0;
        double width = snapSizeX(Math.min(columnWidth + arrow, cell.prefWidth(-1)));
        double height = snapSizeY(cell.prefHeight(-1));
        cell.resizeRelocate(
                snapPositionX(isAtRight ? x + columnWidth + arrow - width : x),
                snapPositionY(snappedTopInset() + (line + 0.5) * lineHeight() - height / 2),
                width,
                height);
    }
}
