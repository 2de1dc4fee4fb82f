package io.ticketing.app.console.kit;

import io.ticketing.app.operations.platform.words.Texts;
import javafx.beans.binding.Bindings;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.Ikon;

/**
 * The placeholder of a view without content. It explains what would appear and how to get it, and can offer one button.
 */
public final class EmptyView extends VBox {
    /** The minimum height for showing the icon together with two lines of text below it. */
    private static final double ICON_EMS = 11;

    private final Label title = new Label();
    private final Label explanation = new Label();
    private final Button button = new Button();

    private final Texts texts;

    /**
     * Creates a placeholder without a button, showing the icon and the resource strings {@code NAME.title} and
     * {@code NAME.text}.
     */
    public EmptyView(Ikon ikon, Texts texts, String name) {
        this.texts = texts;
        getStyleClass().add("empty-view");
        setAlignment(Pos.CENTER);
        title.getStyleClass().add("empty-title");
        explanation.getStyleClass().add("empty-explanation");
        explanation.setWrapText(true);
        explanation.setAlignment(Pos.CENTER);
        getChildren().addAll(icon(ikon), title, explanation, button);
        button.visibleProperty().bind(button.textProperty().isNotEmpty());
        button.managedProperty().bind(button.visibleProperty());
        showMessage(name);
    }

    /** Creates the icon, which is hidden when the text needs the space. */
    private Node icon(Ikon ikon) {
        Node icon = Icons.of(ikon, "empty-icon");
        icon.visibleProperty()
                .bind(Bindings.createBooleanBinding(
                        () -> getHeight() >= ICON_EMS * title.getFont().getSize(),
                        heightProperty(),
                        title.fontProperty()));
        icon.managedProperty().bind(icon.visibleProperty());
        return icon;
    }

    /** Sets the button's text and action. An empty text hides the button. */
    public void setButton(String buttonText, Runnable action) {
        button.setText(buttonText);
        button.setOnAction(_ -> action.run());
    }

    /** Shows the resource strings {@code NAME.title} and {@code NAME.text}. */
    public void showMessage(String name) {
        showMessage(texts.text(name + ".title"), texts.text(name + ".text"));
    }

    public void showMessage(String titleText, String explanationText) {
        title.setText(titleText);
        explanation.setText(explanationText);
    }
}
