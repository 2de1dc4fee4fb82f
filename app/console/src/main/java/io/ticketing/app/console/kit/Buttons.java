package io.ticketing.app.console.kit;

import javafx.scene.control.Button;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.Region;
import org.kordamp.ikonli.Ikon;

/** Creates buttons that are never truncated and always have an accessible name. Use it only on the JavaFX thread. */
public final class Buttons {
    private Buttons() {}

    public static Button of(String id, String text, Runnable action) {
        Button button = new Button(text);
        button.setId(id);
        // The text may name a key. An underscore in it would vanish, and make the next letter press the button.
        button.setMnemonicParsing(false);
        button.setMinWidth(Region.USE_PREF_SIZE);
        button.setOnAction(_ -> action.run());
        return button;
    }

    public static Button of(String id, String text, Ikon ikon, Runnable action) {
        Button button = of(id, text, action);
        button.setGraphic(Icons.of(ikon));
        return button;
    }

    /** Creates a button with only an icon. The name is its tooltip and its text for screen readers. */
    public static Button icon(String id, String name, Ikon ikon, Runnable action) {
        Button button = of(id, "", ikon, action);
        button.setAccessibleText(name);
        button.setTooltip(new Tooltip(name));
        return button;
    }

    /**
     * Guards a button that confirms or destroys something against stray keys and clicks, and returns it. The input that
     * has brought it up cannot press it too, whether that is repeated or held.
     */
    public static Button deliberate(Button button) {
        return TypingGuard.protect(ClickGuard.protect(button));
    }

    /** Creates an alert badge for the top of the window. The badge is hidden while it has no text. */
    public static Button badge(String id, String hint, Ikon ikon, Runnable action) {
        Button badge = of(id, "", ikon, action);
        badge.getStyleClass().add("alarm-badge");
        badge.setTooltip(new Tooltip(hint));
        badge.visibleProperty().bind(badge.textProperty().isNotEmpty());
        badge.managedProperty().bind(badge.visibleProperty());
        return badge;
    }
}
