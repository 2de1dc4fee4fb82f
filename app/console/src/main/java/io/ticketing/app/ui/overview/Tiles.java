package io.ticketing.app.ui.overview;

import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;

/** Tiles in a row; where that would make them too narrow, in two rows, or four. */
final class Tiles extends GridPane {
    /** Tells the size of the text. */
    private final Label letter = new Label();

    private final List<? extends Node> tiles;
    private final double leastEms;
    private final List<Integer> percents;

    /** On average {@code leastEms} wide at least; {@code percents} are their widths in a single row. */
    Tiles(double leastEms, List<? extends Node> tiles, List<Integer> percents) {
        this.percents = percents;
        this.tiles = tiles;
        this.leastEms = leastEms;
        getStyleClass().add("tiles");
        setMinWidth(0);
        letter.setManaged(false);
        getChildren().add(letter);
        getChildren().addAll(tiles);
        tiles.forEach(tile -> setVgrow(tile, Priority.ALWAYS));
        arrange(tiles.size());
    }

    /** At a tick, since a change in the middle of a layout would not reach the parents. */
    void fit() {
        int columns = tiles.size();
        while (columns > 1
                && getWidth() > 0
                && getWidth() / columns < leastEms * letter.getFont().getSize()) {
            columns /= 2;
        }
        if (columns != getColumnConstraints().size()) {
            arrange(columns);
        }
    }

    private void arrange(int columns) {
        getColumnConstraints().clear();
        for (int i = 0; i < columns; i++) {
            ColumnConstraints column = new ColumnConstraints();
            column.setPercentWidth(columns == tiles.size() ? percents.get(i) : 100.0 / columns);
            getColumnConstraints().add(column);
        }
        for (int i = 0; i < tiles.size(); i++) {
            setConstraints(tiles.get(i), i % columns, i / columns);
        }
    }
}
