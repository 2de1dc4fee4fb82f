package io.ticketing.app.console.views.learn.stage;

import javafx.beans.value.ObservableValue;
import javafx.scene.control.ToggleButton;

/** Brings back what a {@linkplain Room#isCramped cramped} part has folded away. It is hidden while there is room. */
public final class FoldButton extends ToggleButton {
    public FoldButton(String id, String text, ObservableValue<Boolean> isCramped) {
        super(text);
        setId(id);
        setMinWidth(USE_PREF_SIZE);
        visibleProperty().bind(isCramped);
        managedProperty().bind(isCramped);
    }
}
