package io.ticketing.app.ui.alarms;

import io.ticketing.app.ui.kit.Icons;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import javafx.scene.control.Button;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.Region;
import org.kordamp.ikonli.materialdesign2.MaterialDesignB;

/** How many alarms there are at the moment; leads to them. Out of the way while there are none. */
final class AlarmBadge extends Button {
    private final Texts texts = Texts.beside(AlarmBadge.class);

    /** Shows none. */
    AlarmBadge(Runnable open) {
        setId("alarm-badge");
        getStyleClass().add("alarm-badge");
        setGraphic(Icons.of(MaterialDesignB.BELL_RING));
        setTooltip(new Tooltip(texts.text("badge.hint")));
        setMinWidth(Region.USE_PREF_SIZE);
        setOnAction(_ -> open.run());
        managedProperty().bind(visibleProperty());
        setVisible(false);
    }

    /** Shows this number. */
    void show(int alarms) {
        String words = texts.text("badge", Formats.count(alarms));
        if (!words.equals(getText())) {
            setText(words);
        }
        setVisible(alarms > 0);
    }
}
