package io.ticketing.app.ui.learn;

import io.ticketing.app.scenario.run.StepReport;
import io.ticketing.app.scenario.run.WriteResult;
import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.ui.kit.Panes;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import io.ticketing.app.world.StepOutcome;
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
        model.reports().forEach(report -> addDone(report, model.scenario().isOpen()));
        model.latest()
                .ifPresent(latest -> add(texts.text("state.now", formatter.state(latest.after())), "scenario-state"));
        model.upcoming().ifPresent(next -> add("→ " + formatter.step(next), "scenario-upcoming"));
    }

    private void addDone(StepReport report, boolean isOpen) {
        add("• " + Formats.seconds(report.atNanos()) + "  " + formatter.step(report.step()), "scenario-done");
        report.effects()
                .forEach(effect -> add(formatter.outcome(effect), "scenario-outcome", styleOf(effect.outcome())));
        WriteResult written = report.written();
        if (written != null) {
            add(
                    formatter.writeResult(written),
                    "scenario-outcome",
                    written.isStale() ? "outcome-failed" : "outcome-done");
        }
        report.mismatch()
                .ifPresent(
                        problem -> add(isOpen ? Texts.localized(problem) : texts.text("mismatch", problem), "problem"));
        if (!report.step().note().say().isEmpty()) {
            add(ScenarioTexts.translate(report.step().note().say()), "scenario-say");
        }
    }

    private static String styleOf(StepOutcome outcome) {
        return switch (outcome) {
            case GRANTED, RELEASED -> "outcome-done";
            case QUEUED -> "outcome-waiting";
            case TIMED_OUT, BUSY, NOT_CURRENT, EXPIRED, DROPPED -> "outcome-failed";
        };
    }

    private void add(String text, String... styles) {
        lines.getChildren().add(Labels.paragraph(text, styles));
    }
}
