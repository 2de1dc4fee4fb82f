package io.ticketing.app.console.views.overview;

import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/** Lays out tiles in rows of equal height. The tiles of a row share its width, and a narrow pane gets more rows. */
final class TileGrid extends VBox {
    /** This label exists only to measure the text size. */
    private final Label letter = new Label();

    private final List<? extends Region> tiles;
    private final double minTileEms;
    private int columns;

    /**
     * Creates the layout.
     *
     * @param minTileEms the minimum width of a tile that is not alone in its row
     */
    TileGrid(double minTileEms, List<? extends Region> tiles) {
        this.tiles = tiles;
        this.minTileEms = minTileEms;
        getStyleClass().add("tiles");
        setMinWidth(0);
        letter.setManaged(false);
        for (Region tile : tiles) {
            tile.setMinWidth(0);
            tile.setPrefWidth(0);
            HBox.setHgrow(tile, Priority.ALWAYS);
        }
        arrange(1);
    }

    /**
     * Adjusts the number of columns. Call it from the periodic refresh, because a change during a layout pass would not
     * reach the parents.
     */
    void fit(int maxColumns) {
        int fitting = getWidth() > 0
                ? (int) (getWidth() / (minTileEms * letter.getFont().getSize()))
                : maxColumns;
        int wanted = Math.clamp(fitting, 1, maxColumns);
        if (wanted != columns) {
            arrange(wanted);
        }
    }

    private void arrange(int wanted) {
        columns = wanted;
        getChildren().setAll(letter);
        for (int first = 0; first < tiles.size(); first += columns) {
            HBox row = new HBox();
            row.getStyleClass().add("tiles");
            row.getChildren().setAll(tiles.subList(first, Math.min(tiles.size(), first + columns)));
            setVgrow(row, Priority.ALWAYS);
            getChildren().add(row);
        }
    }
}
