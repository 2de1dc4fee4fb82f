package io.ticketing.app.console.kit;

import java.util.ArrayList;
import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

/** Shows labelled figures side by side, and wraps when they do not fit. Use it only on the JavaFX thread. */
public final class FigureRow extends FlowPane {
    private final List<Tile> tiles = new ArrayList<>();

    private static final class Tile extends VBox {
        private final Label label = Labels.uncut("", "figure-label");
        private final Label value = Labels.uncut("", "figure-value");
        private final Label note = Labels.uncut("", "figure-note");

        Tile() {
            note.managedProperty().bind(note.textProperty().isNotEmpty());
            label.setLabelFor(value);
            getChildren().addAll(label, value, note);
        }

        void show(Figure figure) {
            label.setText(figure.label());
            value.setText(figure.value());
            note.setText(figure.note());
        }
    }

    public FigureRow(String id) {
        setId(id);
        getStyleClass().add("figure-row");
        managedProperty().bind(visibleProperty());
    }

    /** Shows these figures, and touches only what has changed. Without any, the row takes no space. */
    public void show(List<Figure> figures) {
        while (tiles.size() < figures.size()) {
            tiles.add(new Tile());
        }
        for (int index = 0; index < figures.size(); index++) {
            tiles.get(index).show(figures.get(index));
        }
        ItemLists.update(getChildren(), List.copyOf(tiles.subList(0, figures.size())));
        setVisible(!figures.isEmpty());
    }
}
