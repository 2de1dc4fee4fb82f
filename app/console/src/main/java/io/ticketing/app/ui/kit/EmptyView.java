package io.ticketing.app.ui.kit;

import io.ticketing.app.words.Texts;
import javafx.beans.binding.Bindings;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.Ikon;

/** What stands where nothing is yet: what would be here, how to get it, and one button. */
public final class EmptyView extends VBox {
    /** Of height, with two lines of words below it. */
    private static final double ICON_EMS = 11;

    private final Label title = new Label();
    private final Label explanation = new Label();
    private final Button button = new Button();

    private final Texts texts;

    /** With an icon and what {@link #say(String)} says for this name; without a button yet. */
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
        say(name);
    }

    /** Where there is little room the words need it. */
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

    /** From now on the button says and does this; without a text there is none. */
    public void offer(String buttonText, Runnable action) {
        button.setText(buttonText);
        button.setOnAction(_ -> action.run());
    }

    /** Says the strings {@code NAME.title} and {@code NAME.text}. */
    public void say(String name) {
        say(texts.text(name + ".title"), texts.text(name + ".text"));
    }

    /** Says this. */
    public void say(String titleText, String explanationText) {
        title.setText(titleText);
        explanation.setText(explanationText);
    }
}
