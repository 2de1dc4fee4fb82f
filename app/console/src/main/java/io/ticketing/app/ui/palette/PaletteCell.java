package io.ticketing.app.ui.palette;

import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.ui.kit.Panes;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.layout.HBox;
import org.jspecify.annotations.Nullable;

/** Shows a command with its shortcut, and with the reason if it is disabled. */
final class PaletteCell extends ListCell<PaletteCommand> {
    private final Label title = Labels.uncut("");
    private final Label off = Labels.of("", "muted");
    private final Label shortcut = Labels.of("", "shortcut-keys");
    private final HBox line;

    PaletteCell() {
        shortcut.visibleProperty().bind(shortcut.textProperty().isNotEmpty());
        line = new HBox(title, off, Panes.spacer(), shortcut);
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
        title.setDisable(!command.isEnabled());
        off.setText(command.disabledReason());
        shortcut.setText(command.shortcut());
        setText(command.title());
        setGraphic(line);
    }
}
