package io.ticketing.app.ui.matrix;

import io.ticketing.app.scenario.Step;
import io.ticketing.app.scenario.StepReport;
import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.ui.kit.Panes;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.VBox;

/** The steps that were done with what came of each, the keys as they stand now, and the next step. */
final class StepList extends ScrollPane {
    private final Texts texts = Texts.beside(StepList.class);
    private final MatrixWords words = new MatrixWords();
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
        model.reports().forEach(report -> addDone(report, model.scenario().isOpen()));
        if (!model.reports().isEmpty()) {
            add(texts.text("state.now", words.state(model.pictures())), "scenario-state");
        }
        model.upcoming().ifPresent(next -> add("▷ " + words.step(next), "scenario-upcoming"));
    }

    private void addDone(StepReport report, boolean isOpen) {
        add("▪ " + Formats.seconds(report.atNanos()) + "  " + words.step(report.step()), "scenario-done");
        report.effects().forEach(effect -> add(words.outcome(effect), "scenario-outcome"));
        if (report.step() instanceof Step.Write write && report.mismatch().isEmpty()) {
            add(
                    texts.text(write.accepted() ? "write.accepted" : "write.rejected", write.resource()),
                    "scenario-outcome");
        }
        report.mismatch()
                .ifPresent(problem -> add(isOpen ? Texts.said(problem) : texts.text("mismatch", problem), "problem"));
        if (!report.step().note().say().isEmpty()) {
            add(ScenarioTexts.said(report.step().note().say()), "scenario-say");
        }
    }

    private void add(String text, String style) {
        lines.getChildren().add(Labels.paragraph(text, style));
    }
}
