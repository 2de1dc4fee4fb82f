package io.ticketing.app.console.kit;

import java.util.ArrayList;
import java.util.List;
import javafx.geometry.HPos;
import javafx.geometry.Orientation;
import javafx.geometry.VPos;
import javafx.scene.Node;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;

/**
 * The row with a title and controls above a table or a chart. Parts that do not fit move to the next line, so that none
 * is cut off. A part takes a share of its line's spare width if {@link HBox#setHgrow} says so, as {@link Panes#spacer}
 * does. Use it only on the JavaFX thread.
 */
public class Toolbar extends HBox {
    @SuppressWarnings("this-escape") // It calls nothing that a subclass overrides.
    public Toolbar(Node... parts) {
        super(parts);
        getStyleClass().add("toolbar");
    }

    @Override
    public final Orientation getContentBias() {
        return Orientation.HORIZONTAL;
    }

    @Override
    protected final double computeMinWidth(double height) {
        return 0;
    }

    @Override
    protected final double computeMinHeight(double width) {
        return computePrefHeight(width);
    }

    @Override
    protected final double computePrefHeight(double width) {
        double inside = width < 0 ? Double.MAX_VALUE : insideWidth(width);
        double height = lines(inside).stream()
                .mapToDouble(line -> heightOf(line, inside) + lineGap())
                .sum();
        return snappedTopInset() + Math.max(0, height - lineGap()) + snappedBottomInset();
    }

    @Override
    protected final void layoutChildren() {
        double inside = insideWidth(getWidth());
        double y = snappedTopInset();
        for (List<Node> line : lines(inside)) {
            double height = heightOf(line, inside);
            layOut(line, y, inside, height);
            y += height + lineGap();
        }
    }

    private void layOut(List<Node> line, double y, double inside, double height) {
        double used = line.stream().mapToDouble(part -> widthOf(part, inside)).sum() + gap() * (line.size() - 1);
        long growing = line.stream().filter(Toolbar::grows).count();
        double x = snappedLeftInset();
        for (Node part : line) {
            double width = widthOf(part, inside) + (grows(part) ? Math.floor((inside - used) / growing) : 0);
            layoutInArea(part, x, y, width, height, 0, null, true, false, HPos.LEFT, VPos.CENTER);
            x += width + gap();
        }
    }

    private List<List<Node>> lines(double inside) {
        List<List<Node>> lines = new ArrayList<>();
        double left = 0;
        for (Node part : getManagedChildren()) {
            double width = widthOf(part, inside);
            if (lines.isEmpty() || width > left) {
                lines.add(new ArrayList<>());
                left = inside;
            }
            lines.getLast().add(part);
            left -= width + gap();
        }
        return lines;
    }

    private double widthOf(Node part, double inside) {
        return Math.min(inside, snapSizeX(Math.max(part.minWidth(-1), part.prefWidth(-1))));
    }

    private double heightOf(List<Node> line, double inside) {
        return snapSizeY(line.stream()
                .mapToDouble(part -> {
                    double width = part.getContentBias() == Orientation.HORIZONTAL ? widthOf(part, inside) : -1;
                    return Math.max(part.minHeight(width), part.prefHeight(width));
                })
                .max()
                .orElse(0));
    }

    private static boolean grows(Node part) {
        return getHgrow(part) == Priority.ALWAYS;
    }

    private double insideWidth(double width) {
        return Math.max(0, width - snappedLeftInset() - snappedRightInset());
    }

    private double gap() {
        return snapSpaceX(getSpacing());
    }

    private double lineGap() {
        return snapSpaceY(getSpacing() / 2);
    }
}
