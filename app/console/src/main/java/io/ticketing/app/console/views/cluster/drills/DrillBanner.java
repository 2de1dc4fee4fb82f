package io.ticketing.app.console.views.cluster.drills;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.List;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;

/**
 * Shows the progress of a drill and the step that the operator must take. The banner is hidden while it has no message.
 */
public final class DrillBanner extends HBox {
    private final Texts texts = Texts.forPackageOf(DrillBanner.class);
    private final DrillViewModel model;
    private final Label statusLabel = Labels.note("drill-course", "strip-title");
    private final Button confirm;
    private final Button stop;

    public DrillBanner(DrillViewModel model) {
        super(8);
        this.model = model;
        this.confirm = Buttons.deliberate(Buttons.of("drill-sign", "", model::confirmStep));
        this.stop = Buttons.deliberate(Buttons.of("drill-stop", texts.text("stop"), model::stop));
        getStyleClass().add("drill-banner");
        setAlignment(Pos.CENTER_LEFT);
        getChildren().addAll(statusLabel, Panes.spacer(), confirm, stop);
        List.of(this, confirm, stop).forEach(part -> part.managedProperty().bind(part.visibleProperty()));
    }

    public void refresh() {
        statusLabel.setText(model.statusText());
        setVisible(!statusLabel.getText().isEmpty());
        stop.setVisible(model.running().isPresent());
        confirm.setVisible(model.pendingStep().isPresent());
        confirm.setText(model.pendingStep()
                .map(step -> texts.text("sign." + step.kind()))
                .orElse(""));
    }
}
