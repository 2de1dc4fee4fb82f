package io.ticketing.app.console.views.learn;

import java.util.List;
import java.util.stream.IntStream;
import javafx.scene.Node;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/** Lays out pieces of text in two columns if there is enough space, and otherwise in one. */
final class PartsGrid extends HBox {
    private static final double TWO_COLUMN_MIN_WIDTH = 480;
    private static final double GAP = 12;

    private final List<? extends Node> parts;
    private int columns;

    /** Creates the grid, laid out for the given initial width. */
    PartsGrid(double firstWidth, List<? extends Node> parts) {
        super(GAP);
        this.parts = List.copyOf(parts);
        // Listen only to this grid's own width. A listener on the parent would keep every discarded grid alive.
        widthProperty().addListener((_, _, now) -> arrange(now.doubleValue()));
        arrange(firstWidth);
    }

    private void arrange(double width) {
        int wanted = width > TWO_COLUMN_MIN_WIDTH ? 2 : 1;
        if (wanted != columns) {
            columns = wanted;
            getChildren().clear();
            getChildren()
                    .setAll(IntStream.range(0, columns).mapToObj(this::column).toList());
        }
        double each = (width - GAP * (columns - 1)) / columns;
        getChildren().forEach(column -> ((Region) column).setPrefWidth(Math.max(1, each)));
    }

    /** Builds one column as a VBox, which, unlike the rows of a GridPane, grows to the height of wrapped text. */
    private VBox column(int number) {
        VBox column = new VBox(6);
        IntStream.iterate(number, i -> i < parts.size(), i -> i + columns)
                .forEach(i -> column.getChildren().add(parts.get(i)));
        column.setMinWidth(0);
        return column;
    }
}
