package io.ticketing.app.ui.drill;

import io.ticketing.app.ui.kit.Buttons;
import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.ui.kit.Panes;
import io.ticketing.app.words.Texts;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;

/**
 * Shows the progress of a drill and the step that the operator must take. The banner is hidden while it has no message.
 */
public final class DrillBanner extends HBox {
    private final Texts texts = Texts.beside(DrillBanner.class);
    private final DrillViewModel model;
    private final Label course = Labels.note("drill-course", "strip-title");
    private final Button sign;
    private final Button stop;

    public DrillBanner(DrillViewModel model) {
        super(10);
        this.model = model;
        this.sign = Buttons.of("drill-sign", "", model::sign);
        this.stop = Buttons.of("drill-stop", texts.text("stop"), model::stop);
        getStyleClass().addAll("filter-bar", "drill-banner");
        setAlignment(Pos.CENTER_LEFT);
        getChildren().addAll(course, Panes.spacer(), sign, stop);
        managedProperty().bind(visibleProperty());
    }

    public void refresh() {
        course.setText(model.course());
        setVisible(!course.getText().isEmpty());
        stop.setVisible(model.running().isPresent());
        sign.setVisible(model.asked().isPresent());
        sign.setText(
                model.asked().map(step -> texts.text("sign." + step.kind())).orElse(""));
    }
}
