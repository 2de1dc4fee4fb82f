package io.ticketing.app.ui.alarms;

import io.ticketing.app.state.Target;
import io.ticketing.app.threshold.AlarmWords;
import io.ticketing.app.threshold.ThresholdReader;
import io.ticketing.app.threshold.ThresholdReader.Reading;
import io.ticketing.app.ui.kit.Choice;
import io.ticketing.app.ui.kit.Icons;
import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.ui.kit.Panes;
import io.ticketing.app.ui.kit.Retranslation;
import io.ticketing.app.words.Texts;
import java.util.Optional;
import javafx.collections.ListChangeListener;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/** What alarms start at: each threshold as a button that takes it back, and a field for another one. */
final class ThresholdsStrip extends VBox {
    private static final PseudoClass PROBLEM = PseudoClass.getPseudoClass("problem");

    private final Texts texts = Texts.beside(ThresholdsStrip.class);
    private final AlarmWords words = new AlarmWords();
    private final ThresholdsForm form;
    private final FlowPane line = new FlowPane(6, 6);
    private final Choice<ThresholdsForm.Scope> scopes;
    private final TextField field = new TextField();
    private final Button add = new Button(texts.text("add"));
    private final CheckBox tell = new CheckBox(texts.text("tell"));
    private final Label said = Labels.paragraph("");

    ThresholdsStrip(ThresholdsForm form) {
        super(6);
        this.form = form;
        this.scopes = new Choice<>("alarms", this::scope, form.scopeProperty());
        getStyleClass().addAll("overview-tile", "thresholds");
        line.setAlignment(Pos.CENTER_LEFT);
        said.setId("threshold-said");
        prepareField();
        tell.setId("alarms-tell");
        tell.setSelected(!form.isQuiet());
        tell.selectedProperty().addListener((_, _, told) -> form.keepQuiet(!told));
        FlowPane top = new FlowPane(8, 4, Labels.title(texts.text("thresholds")), scopes);
        tell.setMinWidth(USE_PREF_SIZE);
        add.setMinWidth(USE_PREF_SIZE);
        getChildren().addAll(top, line, Panes.row(6, field, add, tell), said);
        form.written().addListener((ListChangeListener<String>) _ -> lay());
        Retranslation.whenDone(this, this::lay);
        lay();
    }

    private void prepareField() {
        field.setId("threshold-field");
        field.setPromptText(texts.text("field.prompt"));
        field.setAccessibleText(texts.text("field"));
        field.textProperty().bindBidirectional(form.typedProperty());
        field.textProperty().addListener(_ -> judge());
        field.setOnAction(_ -> form.add());
        add.setId("threshold-add");
        add.setOnAction(_ -> form.add());
    }

    private String scope(ThresholdsForm.Scope scope) {
        return switch (scope) {
            case EVERYWHERE -> texts.text("scope.everywhere");
            case HERE -> texts.text("scope.here");
        };
    }

    private void lay() {
        line.getChildren().setAll(form.written().stream().map(this::chip).toList());
        judge();
    }

    private Node chip(String written) {
        Button chip = new Button(written, Icons.of(MaterialDesignC.CLOSE));
        chip.setContentDisplay(ContentDisplay.RIGHT);
        chip.getStyleClass().add("threshold");
        Optional<String> problem = ThresholdReader.read(written) instanceof Reading.Unreadable unreadable
                ? Optional.of(words.problem(unreadable))
                : Optional.empty();
        chip.pseudoClassStateChanged(PROBLEM, problem.isPresent());
        chip.setTooltip(new Tooltip(problem.orElseGet(() -> meaning(written))));
        chip.setAccessibleText(texts.text("takeback", written));
        chip.setOnAction(_ -> {
            form.takeBack(written);
            field.requestFocus();
            field.end();
        });
        return chip;
    }

    private String meaning(String written) {
        return ThresholdReader.read(written) instanceof Reading.Valid readable
                ? texts.text("takeback.hint", words.meaning(readable.threshold()))
                : "";
    }

    private void judge() {
        Optional<Reading> reading = form.reading();
        boolean isReadable = reading.orElse(null) instanceof Reading.Valid;
        boolean isWrong = reading.isPresent() && !isReadable;
        add.setDisable(!isReadable || form.isFull());
        field.pseudoClassStateChanged(PROBLEM, isWrong);
        said.getStyleClass().setAll("label", isWrong ? "problem" : "hint");
        said.setText(reading.map(this::say).orElseGet(() -> texts.text("examples", ThresholdReader.examples())));
    }

    private String say(Reading reading) {
        return switch (reading) {
            case Reading.Valid readable when !form.isFull() -> words.meaning(readable.threshold());
            case Reading.Valid _ -> texts.text("full", ThresholdsForm.MAX);
            case Reading.Unreadable unreadable -> words.problem(unreadable);
        };
    }

    /** Only a server that is shown can have thresholds of its own. */
    void show(Optional<Target> target) {
        scopes.setDisable(target.isEmpty());
    }
}
