package io.ticketing.app.console.kit;

import javafx.scene.Node;

/**
 * A row with a name and its value. A value that is too wide moves to the next line, where it has the full width. The
 * row takes no space while it is invisible. Use it only on the JavaFX thread.
 */
public final class NamedValue extends Toolbar {
    public NamedValue(String name, Node value) {
        super(Labels.of(name, "fact-name"), value);
        getStyleClass().setAll("named-value");
        managedProperty().bind(visibleProperty());
    }
}
