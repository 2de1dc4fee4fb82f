package io.ticketing.app.console.views.learn;

import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.learn.lessons.run.StepReport;
import io.ticketing.app.learn.stage.Narrator;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.VBox;

/** Lists the completed steps with their results, the current state of the keys, and the next step. */
final class StepList extends ScrollPane {
    private final Texts texts = Texts.forPackageOf(StepList.class);
    private final MatrixFormatter formatter = new MatrixFormatter();
    private final VBox lines = Panes.column("scenario-steps", 3);

    StepList() {
        super();
        setContent(lines);
        setFitToWidth(true);
        setHbarPolicy(ScrollBarPolicy.NEVER);
        lines.heightProperty().addListener(_ -> setVvalue(1));
    }

    void show(ScenarioViewModel model) {
        lines.getChildren().clear();
        add(ScenarioTexts.translate(model.scenario().explanation()), "hint");
        model.reports().forEach(this::addDone);
        model.latest()
                .ifPresent(latest -> add(texts.text("state.now", formatter.state(latest.after())), "scenario-state"));
        model.upcoming().ifPresent(next -> add("→ " + formatter.step(next), "scenario-upcoming"));
    }

    private void addDone(StepReport report) {
        add("• " + Formats.duration(report.atNanos()) + "  " + formatter.step(report.step()), "scenario-done");
        String told = Narrator.step(report.transitions());
        if (!told.isEmpty()) {
            add(told, "scenario-outcome");
        }
        report.mismatch().ifPresent(problem -> add(texts.text("mismatch", problem), "problem"));
        if (!report.step().note().say().isEmpty()) {
            add(ScenarioTexts.translate(report.step().note().say()), "scenario-say");
        }
    }

    private void add(String text, String... styles) {
        lines.getChildren().add(Labels.paragraph(text, styles));
    }
}
