package io.ticketing.app.ui.shell;

import io.ticketing.app.ui.kit.ConsoleDialog;
import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.words.Texts;
import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/** The dialog that lists the keyboard shortcuts. */
final class ShortcutsDialog {
    /** For each name, the resources contain a description and the keys as they are labeled in that language. */
    private static final List<String> ALL = List.of(
            "filter",
            "acquire",
            "release",
            "force",
            "timeline",
            "pause",
            "palette",
            "view",
            "export",
            "theme",
            "size",
            "tab",
            "enter",
            "menu",
            "escape",
            "help");

    private ShortcutsDialog() {}

    static void show(@Nullable Window owner) {
        Texts texts = Texts.forPackageOf(ShortcutsDialog.class);
        GridPane grid = new GridPane();
        grid.getStyleClass().add("form-grid");
        for (String name : ALL) {
            Label keys = Labels.uncut(texts.text("keys." + name), "shortcut-keys");
            grid.addRow(grid.getRowCount(), keys, Labels.paragraph(texts.text("shortcuts." + name)));
        }
        ConsoleDialog dialog = new ConsoleDialog(owner, "shortcuts-dialog", texts.text("shortcuts.title"));
        dialog.setContent(grid);
        dialog.addClose();

        dialog.show();
    }
}
