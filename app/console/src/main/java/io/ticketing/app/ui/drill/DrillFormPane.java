package io.ticketing.app.ui.drill;

import io.ticketing.app.drill.Fault;
import io.ticketing.app.ui.kit.Buttons;
import io.ticketing.app.ui.kit.Ems;
import io.ticketing.app.ui.kit.FieldChecks;
import io.ticketing.app.ui.kit.Inputs;
import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.ui.kit.Panes;
import io.ticketing.app.ui.kit.Retranslation;
import io.ticketing.app.words.Texts;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Control;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/** Where, what, how much and how long, the buttons, and what the fault means or why it cannot start. */
final class DrillFormPane extends VBox {
    private static final double NUMBER_WIDTH = 56;

    private final Texts texts;
    private final DrillViewModel model;
    private final FieldChecks checks = new FieldChecks();
    private final ComboBox<DrillForm.Place> place;
    private final ComboBox<Fault> fault;
    private final TextField workers = number("drill-workers", DrillForm.FIRST.workers());
    private final TextField keys = number("drill-keys", DrillForm.FIRST.keys());
    private final TextField seconds = number("drill-seconds", DrillForm.FIRST.seconds());
    private final Button start;
    private final Button stop;
    private final Label sentence = Labels.wrapped("");

    DrillFormPane(DrillViewModel model, Texts texts) {
        super(6);
        this.model = model;
        this.texts = texts;
        this.start = Buttons.of("drill-start", texts.text("start"), model::start);
        this.stop = Buttons.of("drill-stop", texts.text("stop"), model::stop);
        start.setDefaultButton(true);
        getStyleClass().add("drill-form");
        this.place =
                Inputs.list("drill-place", List.of(DrillForm.Place.values()), DrillForm.FIRST.place(), this::words);
        this.fault = Inputs.list("drill-fault", List.of(Fault.values()), DrillForm.FIRST.fault(), this::words);
        FlowPane fields = new FlowPane(
                14,
                6,
                named("place", place),
                named("fault", fault),
                named("workers", workers),
                named("keys", keys),
                named("seconds", seconds),
                new HBox(6, start, stop));
        sentence.setId("drill-sentence");
        sentence.setMinHeight(Region.USE_PREF_SIZE);
        getChildren().addAll(fields, sentence);
        check(workers, form -> form.workerCount(), "problem.workers");
        check(keys, form -> form.keyCount(), "problem.keys");
        check(seconds, form -> form.afterSeconds(), "problem.seconds");
        seconds.setPromptText(texts.text("seconds.hint"));
        List.of(workers, keys, seconds).forEach(field -> field.textProperty().addListener(_ -> typed()));
        place.valueProperty().addListener(_ -> typed());
        fault.valueProperty().addListener(_ -> typed());
        model.connectedProperty().addListener(_ -> refresh());
        model.shownProperty().addListener(_ -> refresh());
        Retranslation.whenDone(this, this::refresh);
        typed();
    }

    private static TextField number(String id, String value) {
        TextField field = new TextField(value);
        field.setId(id);
        Ems.prefWidth(field, NUMBER_WIDTH);
        return field;
    }

    private String words(DrillForm.Place value) {
        return texts.text("place." + value.name().toLowerCase(Locale.ROOT));
    }

    private String words(Fault value) {
        return texts.text("fault." + value.label());
    }

    private Node named(String name, Control field) {
        return Panes.row(6, Labels.naming(texts.text(name), field, "muted"), field);
    }

    private void check(TextField field, Function<DrillForm, OptionalInt> value, String problem) {
        checks.check(field, () -> value.apply(form()).isEmpty() ? Optional.of(texts.text(problem)) : Optional.empty());
    }

    private DrillForm form() {
        return new DrillForm(place.getValue(), fault.getValue(), workers.getText(), keys.getText(), seconds.getText());
    }

    private void typed() {
        model.type(form());
        refresh();
    }

    private void refresh() {
        boolean running = model.shown().isRunning();
        Optional<String> problem = model.problem();
        List.of(place, fault, workers, keys, seconds).forEach(field -> field.setDisable(running));
        start.setDisable(running || problem.isPresent());
        stop.setDisable(model.shown().stage() != DrillShown.Stage.RUNNING);
        sentence.setText(problem.map(texts::text).orElseGet(this::meaning));
        sentence.getStyleClass().setAll("label", problem.isPresent() ? "problem" : "hint");
        seconds.setTooltip(new Tooltip(texts.text("seconds.hint")));
    }

    private String meaning() {
        String what = texts.text("what." + fault.getValue().label());
        return place.getValue() == DrillForm.Place.RUNNING ? texts.text("load.hint", what) : what;
    }
}
