package io.ticketing.app.console.views.learn.puzzles;

import io.ticketing.app.console.kit.Labels;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.input.KeyCode;

/** A button that shows the key which presses it. */
final class KeyButton extends Button {
    private static final String STYLE_CLASS = "key-button";

    private final KeyCode key;

    KeyButton(String id, KeyCode key) {
        this.key = key;
        setId(id);
        getStyleClass().add(STYLE_CLASS);
        setGraphic(Labels.uncut(key.getName(), "puzzle-key"));
        setMinWidth(USE_PREF_SIZE);
    }

    KeyButton(String id, KeyCode key, String text, Runnable action) {
        this(id, key);
        setText(text);
        setOnAction(_ -> action.run());
    }

    /** Returns the button below {@code root} that this key presses. */
    static Optional<KeyButton> find(Node root, KeyCode key) {
        return root.lookupAll("." + STYLE_CLASS).stream()
                .map(KeyButton.class::cast)
                .filter(button -> button.key == key)
                .findFirst();
    }
}
