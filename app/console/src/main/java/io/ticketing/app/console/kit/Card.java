package io.ticketing.app.console.kit;

import javafx.scene.Node;
import javafx.scene.layout.VBox;

/** A framed group of parts that belong together, stacked from top to bottom. Use it only on the JavaFX thread. */
public class Card extends VBox {
    @SuppressWarnings("this-escape") // It calls nothing that a subclass overrides.
    public Card(Node... parts) {
        super(parts);
        getStyleClass().add("card");
    }
}
