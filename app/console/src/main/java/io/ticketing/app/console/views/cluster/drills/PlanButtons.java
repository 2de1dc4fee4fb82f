package io.ticketing.app.console.views.cluster.drills;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.FileDialog;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.drills.plans.FaultPlan;
import io.ticketing.app.operations.platform.words.Texts;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** Offers to save the faults that were clicked in the local cluster as a plan for {@code ticketing drill --plan}. */
public final class PlanButtons extends VBox {
    private final Texts texts = Texts.forPackageOf(PlanButtons.class);
    private final DrillViewModel model;
    private final Label count = Labels.uncut("", "hint", "fault-state");
    private final Label note = Labels.note("plan-note", "hint");
    private final Button save = Buttons.of("plan-save", texts.text("plan.save"), this::save);
    private final Button forget;

    public PlanButtons(DrillViewModel model) {
        super(4);
        this.model = model;
        this.forget = Buttons.of("plan-forget", texts.text("plan.forget"), model::forgetClicks);
        count.setId("plan-count");
        HBox row = Panes.row(4, save, forget, count);
        getChildren().addAll(row, note);
    }

    public void refresh() {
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
