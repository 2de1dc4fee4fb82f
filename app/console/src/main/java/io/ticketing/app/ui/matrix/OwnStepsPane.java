package io.ticketing.app.ui.matrix;

import io.ticketing.app.scenario.Step;
import io.ticketing.app.ui.kit.Buttons;
import io.ticketing.app.ui.kit.Choice;
import io.ticketing.app.ui.kit.FieldChecks;
import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.ui.kit.Panes;
import io.ticketing.app.ui.matrix.OwnStepForm.Request;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

/** Lets somebody ask for whatever they want to know of, on a lock table that nobody else uses. */
final class OwnStepsPane extends StoryPane {
    private final FieldChecks checks = new FieldChecks();
    private final ComboBox<String> actor = new ComboBox<>();
    private final ObjectProperty<Request> request = new SimpleObjectProperty<>(Request.ACQUIRE);
    private final TextField key = new TextField("order:42");
    private final TextField waitSeconds = new TextField("0");
    private final TextField leaseSeconds = new TextField("30");
    private final TextField token = new TextField();
    private final Button ask = new Button(texts.text("own.ask"));
    private final Button disconnect = new Button(texts.text("own.disconnect"));
    private final FlowPane times = new FlowPane(6, 6);

    OwnStepsPane(ScenarioViewModel model, Runnable changed) {
        super(model, changed);
        actor.setId("own-actor");
        actor.setAccessibleText(texts.text("own.actor"));
        actor.getItems().setAll(model.scenario().actors());
        actor.setValue(actor.getItems().getFirst());
        ask.setId("own-ask");
        ask.setOnAction(_ -> typed().step().ifPresent(this::take));
        disconnect.setId("own-disconnect");
        disconnect.setOnAction(_ -> take(typed().disconnect()));
        Label hint = Labels.paragraph(texts.text("own.explain"), "hint");
        request.addListener(_ -> allow());
        head("own", new VBox(6, hint, whoAndWhat(), details(), timeGoesBy(), again()));
        refresh();
    }

    private FlowPane whoAndWhat() {
        Choice<Request> requests = new Choice<>("own", one -> texts.text("own." + one), request);
        return new FlowPane(6, 6, actor, requests, field("own.key", key, 9, OwnStepForm::isKeyRight));
    }

    private FlowPane details() {
        Node waits = field("own.wait", waitSeconds, 3, OwnStepForm::isWaitRight);
        Node leases = field("own.lease", leaseSeconds, 3, OwnStepForm::isLeaseRight);
        Node tokens = field("own.token", token, 4, OwnStepForm::isTokenRight);
        token.setPromptText(texts.text("own.token.latest"));
        List.of(waits, leases).forEach(node -> showFor(Request.ACQUIRE, node));
        showFor(Request.RELEASE, tokens);
        return new FlowPane(6, 6, waits, leases, tokens, ask);
    }

    private void showFor(Request wanted, Node node) {
        node.visibleProperty().bind(request.isEqualTo(wanted));
        node.managedProperty().bind(node.visibleProperty());
    }

    private Node field(String name, TextField field, int columns, Predicate<OwnStepForm> isRight) {
        field.setId(name.replace('.', '-'));
        field.setPrefColumnCount(columns);
        field.setOnAction(_ -> ask.fire());
        field.textProperty().addListener(_ -> allow());
        checks.check(
                field, () -> isRight.test(typed()) ? Optional.empty() : Optional.of(texts.text(name + ".problem")));
        return Panes.row(4, Labels.naming(texts.text(name), field), field);
    }

    private Node timeGoesBy() {
        times.getChildren().add(new Label(texts.text("own.time")));
        LongStream.of(1, 5, 30).forEach(seconds -> {
            Button pass = Buttons.of(
                    "own-pass-" + seconds,
                    texts.text("own.pass", Long.toString(seconds)),
                    () -> take(OwnStepForm.pass(seconds)));
            times.getChildren().add(pass);
        });
        times.getChildren().add(disconnect);
        return times;
    }

    private Node again() {
        return new FlowPane(12, 6, restart("own"), predict("own"));
    }

    private OwnStepForm typed() {
        return new OwnStepForm(
                actor.getValue(),
                request.get(),
                key.getText(),
                waitSeconds.getText(),
                leaseSeconds.getText(),
                token.getText());
    }

    private void take(Step step) {
        act(() -> model.add(step));
    }

    /** While a guess is due, time stands still and nobody else asks. */
    private void allow() {
        ask.setDisable(model.isGuessDue() || typed().step().isEmpty());
        times.setDisable(model.isGuessDue());
    }

    @Override
    void refresh() {
        super.refresh();
        allow();
    }
}
