package io.ticketing.app.console.shell.palette;

import io.ticketing.app.console.kit.CutColumn;
import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.layout.HBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.materialdesign2.MaterialDesignK;

/** Shows a command with its shortcut, and with the reason if it is disabled. */
final class PaletteCell extends ListCell<PaletteCommand> {
    private static final PseudoClass KEY = PseudoClass.getPseudoClass("key");
    private static final PseudoClass OFF = PseudoClass.getPseudoClass("off");

    private final Label title = Labels.of("");
    private final Label off = Labels.of("", "hint", Labels.CUT_AT_END);
    private final Label shortcut = Labels.uncut("", "shortcut-keys");
    private final Node keyIcon = Icons.of(MaterialDesignK.KEY_VARIANT);
    private final HBox line;

    PaletteCell(CutColumn cuts) {
        cuts.add(title);
        shortcut.visibleProperty().bind(shortcut.textProperty().isNotEmpty());
        line = new HBox(title, off, Panes.spacer(), shortcut);
        line.getStyleClass().add("palette-line");
        // The cell takes the width of the list, so that a long key is cut and the list never scrolls sideways.
        setPrefWidth(0);
        setContentDisplay(ContentDisplay.GRAPHIC_ONLY);
    }

    @Override
    protected void updateItem(@Nullable PaletteCommand command, boolean empty) {
        super.updateItem(command, empty);
        if (empty || command == null) {
            setGraphic(null);
            setAccessibleText(null);
            return;
        }
        title.setText(command.title());
        title.setGraphic(command.isKey() ? keyIcon : null);
        title.setMinWidth(command.isKey() ? 0 : USE_PREF_SIZE);
        title.pseudoClassStateChanged(KEY, command.isKey());
        title.pseudoClassStateChanged(OFF, !command.isEnabled());
        off.setText(command.isEnabled() ? command.note() : command.disabledReason());
        shortcut.setText(command.shortcut());
        setAccessibleText(String.join(" ", command.title(), off.getText()).strip());
        setGraphic(line);
    }
}
