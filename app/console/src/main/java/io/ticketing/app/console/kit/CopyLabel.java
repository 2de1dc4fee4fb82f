package io.ticketing.app.console.kit;

import java.util.function.Supplier;
import javafx.scene.AccessibleRole;
import javafx.scene.Cursor;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/** A label that copies its complete value on a click, Enter or Space, even if it shows only a part of that value. */
public final class CopyLabel extends Label {
    private Supplier<String> value = this::getText;

    public CopyLabel(String tooltip, String... styleClasses) {
        getStyleClass().add("copy-label");
        getStyleClass().addAll(styleClasses);
        setCursor(Cursor.HAND);
        setTooltip(new Tooltip(tooltip));
        setAccessibleRole(AccessibleRole.BUTTON);
        setGraphic(Icons.of(MaterialDesignC.CONTENT_COPY, "copy-icon"));
        setContentDisplay(ContentDisplay.RIGHT);
        setFocusTraversable(true);
        setAccessibleHelp(tooltip);
        setOnMouseClicked(_ -> Clipboards.copy(value.get()));
        setOnKeyPressed(event -> {
            if (event.getCode() == KeyCode.ENTER || event.getCode() == KeyCode.SPACE) {
                Clipboards.copy(value.get());
                event.consume();
            }
        });
    }

    /** Sets the displayed text and the text that is copied. */
    public void show(String shown, String copied) {
        setText(shown);
        value = () -> copied;
    }
}
