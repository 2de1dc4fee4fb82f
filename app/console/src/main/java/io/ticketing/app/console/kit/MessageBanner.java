package io.ticketing.app.console.kit;

import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import org.kordamp.ikonli.Ikon;

/** A strip with an icon and a message, which takes no room without a message. Use it only on the JavaFX thread. */
public class MessageBanner extends HBox {
    private final Label message = Labels.wrapped("");

    /**
     * Creates a hidden banner.
     *
     * @param id the banner's id and also its style class
     */
    @SuppressWarnings("this-escape") // It calls nothing that a subclass overrides.
    protected MessageBanner(String id, Ikon icon) {
        super(8);
        setId(id);
        getStyleClass().add(id);
        setAlignment(Pos.CENTER_LEFT);
        message.setMinWidth(0);
        message.setMinHeight(USE_PREF_SIZE);
        getChildren().addAll(Icons.of(icon), message);
        managedProperty().bind(visibleProperty());
        setVisible(false);
    }

    /** Shows this message, or hides the banner if it is empty. */
    protected final void setMessage(String text) {
        message.setText(text);
        setVisible(!text.isEmpty());
    }
}
