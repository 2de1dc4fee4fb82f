package io.ticketing.app.console.status;

import io.ticketing.app.console.kit.FocusTooltip;
import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.operations.platform.words.Texts;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import org.kordamp.ikonli.Ikon;

/** A small label that marks a property of the server and explains it in a tooltip. It takes no space while hidden. */
final class Chip extends Label {
    private final Tooltip hint = FocusTooltip.install(this);

    /** Creates a hidden chip with the strings {@code chip.NAME} and {@code chip.NAME.hint}. */
    Chip(String id, String name, Ikon icon) {
        Texts texts = Texts.forPackageOf(Chip.class);
        setId(id);
        setText(texts.text("chip." + name));
        setGraphic(Icons.of(icon));
        getStyleClass().add("server-chip");
        setMinWidth(USE_PREF_SIZE);
        hint.setText(texts.text("chip." + name + ".hint"));
        managedProperty().bind(visibleProperty());
        setVisible(false);
    }

    void setHint(String text) {
        hint.setText(text);
    }
}
