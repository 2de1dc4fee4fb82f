package io.ticketing.app.ui.learn;

import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.ui.kit.Panes;
import io.ticketing.app.words.Texts;
import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;

/**
 * The large text below a lesson's picture of the lock. It explains what has just happened, followed by the question
 * before the next step or by the summary.
 */
final class Caption extends ScrollPane {
    private final double heightEms;

    private final Texts texts = Texts.forPackageOf(Caption.class);
    private final MatrixFormatter formatter = new MatrixFormatter();
    private final Label answer = Labels.note("story-answer");
    private final Label question = Labels.note("story-question", "scenario-question");

    Caption(int lines) {
        heightEms = 1.25 * lines + 1;
        getStyleClass().add("story-caption");
        setContent(Panes.column("story-caption-lines", 6, answer, question));
        setFitToWidth(true);
        setHbarPolicy(ScrollBarPolicy.NEVER);
    }

    /**
     * Sets the text size in pixels. The caption keeps the same height in every step of a lesson, so that the picture
     * above it does not move.
     */
    void fit(long em) {
        List.of(answer, question).forEach(label -> label.setStyle("-fx-font-size: " + em + "px;"));
        setPrefHeight(heightEms * em);
    }

    void show(ScenarioViewModel model) {
        String guess = model.lastGuess()
                .map(last -> texts.text(last.isRight() ? "guess.right" : "guess.wrong", last.fired(), last.guessed()))
                .orElse("");
        String told = model.latest().map(formatter::answer).orElseGet(() -> opening(model));
        answer.setText(String.join(" ", guess, told).strip());
        question.setText(model.upcoming()
                .map(next ->
                        model.isGuessDue() ? texts.text("guess.due", formatter.step(next)) : formatter.question(next))
                .orElseGet(() -> ending(model)));
        setVvalue(0);
    }

    private String opening(ScenarioViewModel model) {
        return model.scenario().isOpen()
                ? texts.text("own.explain")
                : ScenarioTexts.translate(model.scenario().explanation());
    }

    private String ending(ScenarioViewModel model) {
        if (model.scenario().isOpen()) {
            return model.isFull() ? texts.text("own.full") : "";
        }
        return formatter.summary(model.scenario());
    }
}
