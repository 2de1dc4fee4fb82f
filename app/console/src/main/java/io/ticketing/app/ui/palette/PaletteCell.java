package io.ticketing.app.ui.palette;

import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/** A command with its shortcut, or with why it is off. */
final class PaletteCell extends ListCell<PaletteCommand> {
    private final Label title = new Label();
    private final Label off = new Label();
    private final Label shortcut = new Label();
    private final HBox line;

    PaletteCell() {
        Region space = new Region();
        HBox.setHgrow(space, Priority.ALWAYS);
        off.getStyleClass().add("muted");
        shortcut.getStyleClass().add("shortcut-keys");
        shortcut.visibleProperty().bind(shortcut.textProperty().isNotEmpty());
        title.setMinWidth(Region.USE_PREF_SIZE);
        line = new HBox(title, off, space, shortcut);
        line.getStyleClass().add("palette-line");
        setContentDisplay(ContentDisplay.GRAPHIC_ONLY);
    }

    @Override
    protected void updateItem(@Nullable PaletteCommand command, boolean empty) {
        super.updateItem(command, empty);
        if (empty || command == null) {
            setGraphic(null);
            setText(null);
            return;
        }
        title.setText(command.title());
        title.setDisable(!command.isOn());
        off.setText(command.off());
        shortcut.setText(command.shortcut());
        setText(command.title());
        setGraphic(line);
    }
}
