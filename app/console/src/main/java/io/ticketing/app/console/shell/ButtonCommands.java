package io.ticketing.app.console.shell;

import io.ticketing.app.console.shell.palette.PaletteCommand;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;

/** Offers "Back to live", the link and "Save incident" in the palette, because they have no shortcut. Use it only on the JavaFX thread. */
record ButtonCommands(Node window, Views views) {

    List<PaletteCommand> all() {
        PaletteCommand save =
                new PaletteCommand(Texts.forPackageOf(ButtonCommands.class).text("palette.incident"), "", () -> {
                    views.open(Views.OVERVIEW);
                    window.applyCss();
                    button("incident-save").ifPresent(Button::fire);
                });
        return Stream.concat(
                        Stream.of("back-to-now", "copy-link")
                                .flatMap(id -> button(id).stream())
                                .filter(button -> button.getParent().isVisible())
                                .map(button -> new PaletteCommand(titleOf(button), "", button::fire)),
                        Stream.of(save))
                .toList();
    }

    private Optional<Button> button(String id) {
        return window.lookup("#" + id) instanceof Button button ? Optional.of(button) : Optional.empty();
    }

    private static String titleOf(Button button) {
        return button.getTooltip() == null
                ? button.getText()
                : button.getTooltip().getText();
    }
}
