package io.ticketing.app.ui.palette;

import io.ticketing.app.ui.kit.Ems;
import io.ticketing.app.words.Texts;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.event.EventTarget;
import javafx.scene.control.ButtonType;
import javafx.scene.control.Dialog;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.VBox;
import javafx.stage.StageStyle;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/**
 * The command palette: a search field above the list of matching commands. The arrow keys select a command, Enter runs
 * it and Escape closes the palette. Use it only on the JavaFX thread.
 */
public final class CommandPalette {
    private static final double WIDTH = 520;
    private static final double HEIGHT = 320;
    private static final int LINES_ABOVE = 2;

    private final Texts texts = Texts.forPackageOf(CommandPalette.class);
    private final Function<String, List<PaletteCommand>> commands;
    private final BiConsumer<String, Consumer<List<PaletteCommand>>> slowCommands;
    private final Dialog<ButtonType> dialog = new Dialog<>();
    private final TextField typed = new TextField();
    private final ListView<PaletteCommand> found = new ListView<>();
    private final Label none = new Label();
    private boolean runsWhenFound;

    private CommandPalette(
            Function<String, List<PaletteCommand>> commands,
            BiConsumer<String, Consumer<List<PaletteCommand>>> slowCommands) {
        this.commands = commands;
        this.slowCommands = slowCommands;
    }

    /**
     * Opens the palette.
     *
     * @param commands returns the commands for the typed text; it is called again after each change
     * @param slowCommands delivers more commands for a non-blank text, later and on the JavaFX thread
     */
    public static void show(
            @Nullable Window owner,
            Function<String, List<PaletteCommand>> commands,
            BiConsumer<String, Consumer<List<PaletteCommand>>> slowCommands) {
        CommandPalette palette = new CommandPalette(commands, slowCommands);
        palette.build(owner);
        palette.search();
        palette.dialog.show();
        palette.typed.requestFocus();
    }

    private void build(@Nullable Window owner) {
        dialog.initOwner(owner);
        dialog.initStyle(StageStyle.UTILITY);
        dialog.setTitle(texts.text("title"));
        typed.setId("palette-typed");
        typed.setPromptText(texts.text("prompt"));
        typed.setAccessibleText(texts.text("prompt"));
        typed.textProperty().addListener(_ -> search());
        typed.addEventFilter(KeyEvent.KEY_PRESSED, this::pressed);
        found.setId("palette-found");
        found.setAccessibleText(texts.text("title"));
        found.setFocusTraversable(false);
        Ems.prefWidth(found, WIDTH);
        Ems.prefHeight(found, HEIGHT);
        found.setPlaceholder(none);
        found.setCellFactory(_ -> new PaletteCell());
        found.addEventHandler(MouseEvent.MOUSE_CLICKED, this::clicked);
        dialog.getDialogPane().setContent(new VBox(typed, found));
        dialog.getDialogPane().getStyleClass().add("palette");
        // The window's close button works only if the dialog has a Close button, so add a hidden one.
        dialog.getDialogPane().getButtonTypes().add(ButtonType.CLOSE);
        dialog.getDialogPane().lookupButton(ButtonType.CLOSE).setManaged(false);
        dialog.getDialogPane().lookupButton(ButtonType.CLOSE).setVisible(false);
    }

    private void search() {
        String text = typed.getText();
        runsWhenFound = false;
        none.setText("");
        found.getItems().setAll(PaletteSearch.find(commands.apply(text), text));
        found.getSelectionModel().selectFirst();
        found.scrollTo(0);
        if (!text.isBlank()) {
            slowCommands.accept(text, more -> {
                if (dialog.isShowing() && text.equals(typed.getText())) {
                    append(PaletteSearch.find(more, text));
                }
            });
        }
    }

    /** Adds late results at the end, so that the selection does not change just before the user presses Enter. */
    private void append(List<PaletteCommand> more) {
        none.setText(texts.text("none"));
        found.getItems().addAll(more);
        if (found.getSelectionModel().isEmpty()) {
            found.getSelectionModel().selectFirst();
        }
        if (runsWhenFound) {
            run();
        }
    }

    private void pressed(KeyEvent event) {
        switch (event.getCode()) {
            case DOWN -> found.getSelectionModel().selectNext();
            case UP -> found.getSelectionModel().selectPrevious();
            case ENTER -> {
                runsWhenFound = found.getItems().isEmpty();
                run();
            }
            case ESCAPE -> dialog.close();
            default -> {
                return;
            }
        }
        found.scrollTo(Math.max(0, found.getSelectionModel().getSelectedIndex() - LINES_ABOVE));
        event.consume();
    }

    private void clicked(MouseEvent event) {
        EventTarget target = event.getTarget();
        if (event.getClickCount() == 1 && !found.equals(target)) {
            run();
        }
    }

    /** Runs the selected command. For a disabled command the palette stays open, where the list shows the reason. */
    private void run() {
        PaletteCommand chosen = found.getSelectionModel().getSelectedItem();
        if (chosen != null && chosen.isEnabled()) {
            dialog.close();
            chosen.action().run();
        }
    }
}
