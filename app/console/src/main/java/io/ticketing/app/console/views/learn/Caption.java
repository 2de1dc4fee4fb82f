package io.ticketing.app.console.views.learn;

import io.ticketing.app.console.kit.Fonts;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.List;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.scene.text.Font;
import javafx.scene.text.Text;
import javafx.scene.text.TextBoundsType;

/**
 * The large text with a lesson's picture of the lock. It repeats the last question with its answer, followed by the
 * question before the next step or by the summary.
 */
final class Caption extends ScrollPane {
    /** The room for the padding and for a scroll bar, in the text size of the controls. */
    private static final double SIDES_EMS = 3;

    private static final double ENDS_EMS = 1.4;

    private final double heightEms;

    private final Texts texts = Texts.forPackageOf(Caption.class);
    private final MatrixFormatter formatter = new MatrixFormatter();
    private final Label answered = Labels.note("story-answered", "muted");
    private final Label answer = Labels.note("story-answer");
    private final Label question = Labels.note("story-question", "scenario-question");

    private double largestSize;
    private double smallestSize;
    private boolean isBesideStage;

    Caption(int lines) {
        widthProperty().addListener(_ -> shrinkToFit());
        heightProperty().addListener(_ -> shrinkToFit());
        heightEms = 1.25 * lines + 1;
        getStyleClass().add("story-caption");
        setContent(Panes.column("story-caption-lines", 6, new VBox(answered, answer), question));
        setFitToWidth(true);
        VBox.setVgrow(this, Priority.ALWAYS);
        setHbarPolicy(ScrollBarPolicy.NEVER);
    }

    /**
     * Sets the range of text sizes in pixels. The caption keeps the same height in every step of a lesson, so that the
     * stage above it does not move.
     */
    void fit(double largest, double smallest) {
        largestSize = largest;
        smallestSize = smallest;
        placeBesideStage(isBesideStage);
    }

    /** Beside the stage, the caption takes the height that is left in its column. */
    void placeBesideStage(boolean isBeside) {
        isBesideStage = isBeside;
        setPrefHeight(isBeside ? 0 : heightEms * largestSize);
        pseudoClassStateChanged(PseudoClass.getPseudoClass("beside"), isBeside);
        shrinkToFit();
    }

    /** An audience cannot scroll, so a long text gets smaller letters first. */
    private void shrinkToFit() {
        double height = isBesideStage ? getHeight() : getPrefHeight();
        double size = largestSize;
        while (size - 1 >= smallestSize
                && heightOf(answered, Fonts.sans(size, false))
                                + heightOf(answer, Fonts.sans(size, false))
                                + heightOf(question, Fonts.sans(size, true))
                        > height - ENDS_EMS * smallestSize) {
            size--;
        }
        String style = "-fx-font-size: " + size + "px;";
        List.of(answered, answer, question).forEach(label -> label.setStyle(style));
    }

    private double heightOf(Label label, Font font) {
        Text text = new Text(label.getText());
        text.setFont(font);
        text.setBoundsType(TextBoundsType.LOGICAL_VERTICAL_CENTER);
        text.setWrappingWidth(Math.max(0, getWidth() - SIDES_EMS * smallestSize));
        return label.getText().isEmpty() ? 0 : text.getLayoutBounds().getHeight();
    }

    /** Shows the texts of the current step. While the stage moves, the question stays and the answer is held back. */
    void show(ScenarioViewModel model) {
        if (!model.isMoving()) {
            showResult(model);
        } else if (model.scenario().isOpen()) {
            tell("");
        }
    }

    /** Shows a text that belongs to no step of a scenario. */
    void tell(String text) {
        answered.setText("");
        answer.setText(text);
        question.setText("");
        shrinkToFit();
    }

    private void showResult(ScenarioViewModel model) {
        String guess = model.lastGuess()
                .map(last -> texts.text(last.isRight() ? "guess.right" : "guess.wrong", last.fired(), last.guessed()))
                .orElse("");
        String told = model.latest().map(formatter::answer).orElseGet(() -> opening(model));
        answered.setText(model.latest()
                .filter(_ -> !model.scenario().isOpen())
                .map(report -> formatter.answeredQuestion(report.step()))
                .orElse(""));
        answer.setText(String.join(" ", guess, told).strip());
        question.setText(model.upcoming()
                .map(next ->
                        model.isGuessDue() ? texts.text("guess.due", formatter.step(next)) : formatter.question(next))
                .orElseGet(() -> ending(model)));
        setVvalue(0);
        shrinkToFit();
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
