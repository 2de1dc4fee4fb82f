package io.ticketing.app.ui.kit;

import javafx.scene.control.Button;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.Region;
import org.kordamp.ikonli.Ikon;

/** Buttons that are never cut and always have a name. On the JavaFX thread. */
public final class Buttons {
    private Buttons() {}

    /** With words. */
    public static Button of(String id, String text, Runnable action) {
        Button button = new Button(text);
        button.setId(id);
        button.setMinWidth(Region.USE_PREF_SIZE);
        button.setOnAction(_ -> action.run());
        return button;
    }

    /** With an icon before the words. */
    public static Button of(String id, String text, Ikon ikon, Runnable action) {
        Button button = of(id, text, action);
        button.setGraphic(Icons.of(ikon));
        return button;
    }

    /** An icon alone; its name is its hint, and what a screen reader says. */
    public static Button icon(String id, String name, Ikon ikon, Runnable action) {
        Button button = of(id, "", ikon, action);
        button.setAccessibleText(name);
        button.setTooltip(new Tooltip(name));
        return button;
    }

    /** Calls for attention above every view; out of the way while it has no text. */
    public static Button badge(String id, String hint, Ikon ikon, Runnable action) {
        Button badge = of(id, "", ikon, action);
        badge.getStyleClass().add("alarm-badge");
        badge.setTooltip(new Tooltip(hint));
        badge.visibleProperty().bind(badge.textProperty().isNotEmpty());
        badge.managedProperty().bind(badge.visibleProperty());
        return badge;
    }
}
