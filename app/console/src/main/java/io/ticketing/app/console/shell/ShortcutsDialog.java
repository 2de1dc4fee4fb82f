package io.ticketing.app.console.shell;

import io.ticketing.app.console.kit.ConsoleDialog;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/** The dialog that lists the keyboard shortcuts. */
final class ShortcutsDialog {
    private static final List<Group> GROUPS = List.of(
            new Group("window", List.of("palette", "view", "export", "theme", "size", "help")),
            new Group("keys", List.of("filter", "acquire", "cancel", "release", "force", "timeline", "pin", "pause")),
            new Group("tables", List.of("tab", "down", "enter", "menu", "escape")));

    /** In the strings that name keys, two spaces separate one combination from the next. */
    private static final String BETWEEN_KEYS = "  ";

    /** A section of the list. Each shortcut has a string with its description, and one with its keys. */
    private record Group(String name, List<String> shortcuts) {}

    private ShortcutsDialog() {}

    static void show(@Nullable Window owner) {
        Texts texts = Texts.forPackageOf(ShortcutsDialog.class);
        ConsoleDialog dialog = new ConsoleDialog(owner, "shortcuts-dialog", texts.text("shortcuts.title"));
        dialog.setContent(GROUPS.stream().map(group -> section(group, texts)).toArray(Node[]::new));
        dialog.show(dialog.addClose());
    }

    private static Node section(Group group, Texts texts) {
        VBox section = new VBox(4, Labels.title(texts.text("shortcuts.group." + group.name())));
        for (String name : group.shortcuts()) {
            HBox row = Panes.row(4, Labels.uncut(texts.text("shortcuts." + name), "shortcut-meaning"), Panes.spacer());
            for (String keys : texts.text("keys." + name).split(BETWEEN_KEYS, -1)) {
                row.getChildren().add(Labels.uncut(keys, "shortcut-keys"));
            }
            section.getChildren().add(row);
        }
        return section;
    }
}
