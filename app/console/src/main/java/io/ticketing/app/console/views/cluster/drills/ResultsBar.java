package io.ticketing.app.console.views.cluster.drills;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.FileDialog;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.drills.plans.FaultPlan;
import io.ticketing.app.operations.platform.words.Texts;
import javafx.beans.binding.BooleanBinding;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.VBox;

/**
 * Heads the results on the local cluster. It says whether a result is being measured, saves the clicked faults as a plan
 * for {@code ticketing drill --plan}, and opens the form of a drill.
 */
final class ResultsBar extends VBox {
    private final Texts texts = Texts.forPackageOf(ResultsBar.class);
    private final DrillViewModel model;
    private final Label title = Labels.of("", "strip-title", Labels.CUT_AT_END);
    private final Label count = Labels.uncut("", "hint");
    private final Label note = Labels.note("plan-note", "hint");
    private final Button save = Buttons.of("plan-save", texts.text("plan.save"), this::save);
    private final Button forget;
    private final ToggleButton form = new ToggleButton(texts.text("form"));

    ResultsBar(DrillViewModel model) {
        super(4);
        this.model = model;
        this.forget = Buttons.of("plan-forget", texts.text("plan.forget"), model::forgetClicks);
        count.setId("plan-count");
        form.setId("drill-form");
        form.setMinWidth(USE_PREF_SIZE);
        getStyleClass().add("results-bar");
        managedProperty().bind(visibleProperty());
        getChildren().addAll(Panes.row(8, title, Panes.spacer(), count, save, forget, form), note);
    }

    /** Returns whether the form is wanted. On another cluster than the local one, it is the only way to cause a fault. */
    BooleanBinding wantsForm() {
        return form.selectedProperty().or(visibleProperty().not());
    }

    void refresh() {
        setVisible(model.lab().isPresent());
        boolean isMeasuring =
                model.lab().filter(lab -> lab.status().isMeasuring()).isPresent();
        title.setText(texts.text(isMeasuring ? "measuring" : "results"));
        int clicks = model.clicked().size();
        count.setText(texts.text("plan.count", clicks));
        save.setDisable(clicks == 0);
        forget.setDisable(clicks == 0);
        note.setText(model.planNote());
    }

    private void save() {
        // The plan is taken before the dialog opens, so that choosing a file does not lengthen the faults that last.
        FaultPlan plan = model.clickedPlan(System.nanoTime());
        new FileDialog(getScene().getWindow())
                .titled(texts.text("plan.save"))
                .suggesting("plan.yaml")
                .askToSave()
                .ifPresent(file -> model.save(plan, file));
    }
}
