package io.ticketing.app.console.kit;

import javafx.scene.Node;
import javafx.scene.layout.FlowPane;

/**
 * A flow of parts that takes the width it is given, and lets no part be wider. A plain {@link FlowPane} needs sizes that
 * are bound to its parent's for that. Those change during a layout pass, after the parent has chosen its height.
 */
public final class WrappingRow extends FlowPane {
    /** Creates an empty row, whose gaps come from its style class. */
    public WrappingRow(String styleClass) {
        getStyleClass().add(styleClass);
        setMinWidth(0);
    }

    /** Returns the width of one line, because an HBox measures a child's height at no more than this width. */
    @Override
    protected double computePrefWidth(double height) {
        return getManagedChildren().stream()
                .mapToDouble(part -> snapSizeX(part.prefWidth(-1)) + snapSpaceX(getHgap()))
                .sum();
    }

    @Override
    protected double computeMinHeight(double width) {
        return computePrefHeight(width);
    }

    @Override
    protected double computePrefHeight(double width) {
        return flow(width < 0 ? Double.MAX_VALUE : width, false);
    }

    @Override
    protected void layoutChildren() {
        flow(getWidth(), true);
    }

    /** Returns the height that the parts need at this width. */
    private double flow(double width, boolean placesParts) {
        double x = 0;
        double top = 0;
        double bottom = 0;
        for (Node part : getManagedChildren()) {
            double partWidth = Math.min(width, snapSizeX(part.prefWidth(-1)));
            double partHeight = snapSizeY(part.prefHeight(partWidth));
            if (x > 0 && x + partWidth > width) {
                x = 0;
                top = bottom + snapSpaceY(getVgap());
            }
            if (placesParts) {
                part.resizeRelocate(x, top, partWidth, partHeight);
            }
            x += partWidth + snapSpaceX(getHgap());
            bottom = Math.max(bottom, top + partHeight);
        }
        return bottom;
    }
}
