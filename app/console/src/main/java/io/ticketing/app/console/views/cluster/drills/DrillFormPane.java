package io.ticketing.app.console.views.cluster.drills;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.Ems;
import io.ticketing.app.console.kit.FieldValidator;
import io.ticketing.app.console.kit.Inputs;
import io.ticketing.app.console.kit.ItemLists;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.reports.DrillReportFormatter;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.List;
import java.util.Objects;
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
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/**
 * The form for starting a drill: the fault to inject, the load and the duration. A sentence below explains the fault,
 * or why the drill cannot start.
 */
final class DrillFormPane extends VBox {
    private static final double NUMBER_WIDTH = 56;

    private final Texts texts;
    private final DrillViewModel model;
    private final FieldValidator validator = new FieldValidator();

    private final ComboBox<Fault> fault;
    private final TextField workers = number("drill-workers", DrillForm.DEFAULT.workers());
    private final TextField keys = number("drill-keys", DrillForm.DEFAULT.keys());
    private final TextField seconds = number("drill-seconds", DrillForm.DEFAULT.seconds());
    private final Button start;
    private final TextField name = new TextField();
    private final Node naming;
    private Optional<Target> target = Optional.empty();
    private final Label sentence = Labels.wrapped("");

    DrillFormPane(DrillViewModel model, Texts texts) {
        super(4);
        this.model = model;
        this.texts = texts;
        this.start = Buttons.deliberate(Buttons.of("drill-start", texts.text("start"), this::start));
        start.getStyleClass().add("accent");
        name.setId("drill-name");
        this.naming = named("name", name);
        naming.managedProperty().bind(naming.visibleProperty());
        getStyleClass().add("drill-form");

        this.fault = Inputs.list(
                "drill-fault",
                List.of(Fault.values()),
                DrillForm.DEFAULT.fault(),
                DrillReportFormatter.LOCALIZED::action);
        FlowPane fields = new FlowPane(
                16,
                8,
                named("fault", fault),
                named("workers", workers),
                named("keys", keys),
                named("seconds", seconds),
                naming,
                start);
        sentence.setId("drill-sentence");
        sentence.setMinHeight(Region.USE_PREF_SIZE);
        getChildren().addAll(fields, sentence);
        managedProperty().bind(visibleProperty());
        check(workers, form -> form.workerCount(), "problem.workers");
        check(keys, form -> form.keyCount(), "problem.keys");
        check(seconds, form -> form.afterSeconds(), "problem.seconds");
        seconds.setPromptText(texts.text("seconds.hint"));
        List.of(workers, keys, seconds, name)
                .forEach(field -> field.textProperty().addListener(_ -> typed()));

        fault.valueProperty().addListener(_ -> typed());
        seconds.setTooltip(new Tooltip(texts.text("seconds.hint")));
        typed();
    }

    private static TextField number(String id, String value) {
        TextField field = new TextField(value);
        field.setId(id);
        Ems.prefWidth(field, NUMBER_WIDTH);
        return field;
    }

    /**
     * Starts the drill and clears the cluster's name, which the user must type again to confirm every drill on a
     * production cluster.
     */
    private void start() {
        model.start();
        name.clear();
    }

    private Node named(String title, Control field) {
        return Panes.row(8, Labels.forControl(texts.text(title), field, "muted"), field);
    }

    private void check(TextField field, Function<DrillForm, OptionalInt> value, String problem) {
        validator.check(
                field, () -> value.apply(form()).isEmpty() ? Optional.of(texts.text(problem)) : Optional.empty());
    }

    private DrillForm form() {
        return new DrillForm(chosen(), workers.getText(), keys.getText(), seconds.getText(), name.getText());
    }

    private void typed() {
        model.type(form());
    }

    /**
     * Returns the selected fault, or a default during the moment in which the list's items are replaced and it has no
     * value.
     */
    private Fault chosen() {
        return Objects.requireNonNullElse(fault.getValue(), Fault.BY_HAND);
    }

    void refresh() {
        if (!target.equals(model.target()) || !fault.getItems().equals(model.faults())) {
            target = model.target();
            name.clear();
            fault.setValue(null);
            fault.getItems().setAll(model.faults());
            fault.setValue(model.faults().getFirst());
        }
        naming.setVisible(model.isProduction());
        setDisable(model.running().isPresent());
        Optional<String> problem = model.problem().filter(_ -> !isDisable());
        start.setDisable(problem.isPresent());
        sentence.setText(problem.orElseGet(() -> texts.text("load.hint", texts.text("what." + chosen().label()))));
        ItemLists.update(sentence.getStyleClass(), List.of("label", problem.isPresent() ? "warning-text" : "hint"));
    }
}
