package io.ticketing.app.ui.matrix;

import io.ticketing.app.ui.kit.Buttons;
import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.ui.kit.Panes;
import io.ticketing.app.words.Texts;
import io.ticketing.protocol.MatrixRow;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignR;

/** What happens on a lock table where time stands still: its steps, and with predictions the question and the score. */
abstract class StoryPane extends BorderPane {
    final Texts texts = Texts.beside(StoryPane.class);
    final ScenarioViewModel model;

    private final Runnable changed;
    private final CheckBox predict = new CheckBox(texts.text("scenario.predict"));
    private final Label question = Labels.paragraph("", "scenario-question");
    private final Label score = Labels.paragraph("");
    private final StepList steps = new StepList();

    /** @param changed called whenever there is another moment to explain */
    StoryPane(ScenarioViewModel model, Runnable changed) {
        this.model = model;
        this.changed = changed;
        getStyleClass().add("scenario-pane");
        setCenter(steps);
    }

    /** The upper part: what is special to this pane, then what all have. {@code id} is in front of the ids of both. */
    final void head(String id, VBox special) {
        question.setId(id + "-question");
        score.setId(id + "-score");
        setTop(Panes.column("scenario-head", 6, special, question, score));
    }

    final Button restart(String id) {
        return Buttons.of(
                id + "-restart", texts.text("scenario.restart"), MaterialDesignR.RESTART, () -> act(model::restart));
    }

    final CheckBox predict(String id) {
        predict.setId(id + "-predict");
        predict.setOnAction(_ -> act(() -> model.predict(predict.isSelected())));
        return predict;
    }

    final void act(Runnable action) {
        action.run();
        refresh();
        changed.run();
    }

    /** Somebody clicked this row of the tables: that is the guess, where one is due. */
    void clicked(MatrixRow row) {
        if (model.isGuessDue()) {
            act(() -> model.guess(row));
        }
    }

    /** Plays on when it is time to. */
    final void tick(long nowNanos) {
        if (model.tick(nowNanos)) {
            refresh();
            changed.run();
        }
    }

    /** Shows the model as it stands. */
    void refresh() {
        question.setText(questionText());
        score.setText(scoreText());
        steps.show(model);
    }

    private String questionText() {
        String guess = model.lastGuess()
                .map(last -> last.isRight()
                        ? texts.text("guess.right", String.valueOf(last.fired()))
                        : texts.text("guess.wrong", String.valueOf(last.fired()), String.valueOf(last.guessed())))
                .orElse("");
        String due = model.isGuessDue() ? texts.text("guess.due") : "";
        return (guess + "  " + due).strip();
    }

    private String scoreText() {
        boolean isAtEnd = model.isOver() && !model.scenario().isOpen();
        if (!model.isPredicting()) {
            return isAtEnd ? texts.text("scenario.over") : "";
        }
        if (model.guesses() == 0) {
            return "";
        }
        return texts.text(
                isAtEnd ? "score.end" : "score", String.valueOf(model.rightGuesses()), String.valueOf(model.guesses()));
    }
}
