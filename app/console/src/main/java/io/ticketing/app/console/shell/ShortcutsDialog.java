package io.ticketing.app.console.shell;

import io.ticketing.app.console.kit.ConsoleDialog;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.keyboard.KeyNames;
import io.ticketing.app.console.kit.keyboard.Shortcut;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.List;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.input.KeyCombination;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/** The dialog that lists the keyboard shortcuts. */
final class ShortcutsDialog {
    /** A line of the list. Its name leads to the string with its description. */
    private record Line(String name, List<String> keys) {
        static Line of(String name, Shortcut... shortcuts) {
            return new Line(name, Stream.of(shortcuts).map(Shortcut::text).toList());
        }

        /** Describes keys that the controls handle themselves. */
        static Line standard(String name, String... combinations) {
            return new Line(
                    name,
                    Stream.of(combinations)
                            .map(keys -> KeyNames.of(KeyCombination.valueOf(keys)))
                            .toList());
        }
    }

    private ShortcutsDialog() {}

    static void show(@Nullable Window owner) {
        Texts texts = Texts.forPackageOf(ShortcutsDialog.class);
        ConsoleDialog dialog = new ConsoleDialog(owner, "shortcuts-dialog", texts.text("shortcuts.title"));
        dialog.setContent(
                section(
                        "window",
                        Line.of("filter", Shortcut.FIND),
                        Line.of("palette", Shortcut.PALETTE),
                        new Line("view", List.of(KeyNames.of(Shortcut.ofView(0)) + "…8")),
                        Line.of("acquire", Shortcut.ACQUIRE),
                        Line.of("typed", Shortcut.RELEASE_BY_TOKEN),
                        Line.of("export", Shortcut.EXPORT),
                        Line.of("theme", Shortcut.THEME),
                        Line.of("size", Shortcut.LARGER, Shortcut.SMALLER, Shortcut.DEFAULT_SIZE),
                        Line.of("help", Shortcut.HELP)),
                section(
                        "keys",
                        Line.of("cancel", Shortcut.CANCEL_WAIT),
                        Line.of("release", Shortcut.RELEASE),
                        Line.of("force", Shortcut.FORCE_RELEASE),
                        Line.of("timeline", Shortcut.TIMELINE),
                        Line.of("pin", Shortcut.PIN),
                        Line.of("pause", Shortcut.PAUSE)),
                section(
                        "tables",
                        Line.of("confirm", Shortcut.CONFIRM),
                        Line.standard("tab", "Tab", "Shift+Tab"),
                        Line.standard("down", "Enter", "Down"),
                        Line.standard("enter", "Enter"),
                        Line.standard("menu", "Shift+F10"),
                        Line.standard("escape", "Esc")));
        dialog.show(dialog.addClose());
    }

    private static Node section(String name, Line... lines) {
        Texts texts = Texts.forPackageOf(ShortcutsDialog.class);
        VBox section = new VBox(4, Labels.title(texts.text("shortcuts.group." + name)));
        for (Line line : lines) {
            HBox row = Panes.row(
                    4, Labels.uncut(texts.text("shortcuts." + line.name()), "shortcut-meaning"), Panes.spacer());
            for (String keys : line.keys()) {
                row.getChildren().add(Labels.uncut(keys, "shortcut-keys"));
            }
            section.getChildren().add(row);
        }
        return section;
    }
}
