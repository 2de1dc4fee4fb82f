package io.ticketing.app.console.views.learn;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.FieldValidator;
import io.ticketing.app.console.kit.Inputs;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.console.kit.Toolbar;
import io.ticketing.app.console.views.learn.CustomStepForm.Delivery;
import io.ticketing.app.console.views.learn.CustomStepForm.Request;
import io.ticketing.app.learn.lessons.Scenario;
import io.ticketing.app.learn.lessons.Step;
import io.ticketing.app.learn.simulation.scene.Message;
import io.ticketing.app.learn.simulation.scene.SceneState;
import io.ticketing.app.learn.stage.Narrator;
import io.ticketing.app.operations.platform.words.Formats;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Side;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;

/** Lets a learner try out any request on a private lock table. */
final class CustomStepsPane extends StoryPane {
    private final FieldValidator validator = new FieldValidator();
    private final ComboBox<String> actor = new ComboBox<>();
    private final ObjectProperty<Request> request = new SimpleObjectProperty<>(Request.ACQUIRE);
    private final TextField key = new TextField(exampleKey());
    private final TextField waitSeconds = new TextField("0");
    private final TextField leaseSeconds = new TextField("30");
    private final TextField token = new TextField();
    private final Button ask = new Button(texts.text("own.ask"));
    private final Button disconnect = new Button(texts.text("own.disconnect"));
    private final ComboBox<Delivery> delivery =
            Inputs.list("own-delivery", List.of(Delivery.values()), Delivery.NORMAL, one -> texts.text("own." + one));
    private final MenuButton delayed = new MenuButton(texts.text("own.delayed"));
    private final HBox times = Panes.row(6);

    CustomStepsPane(BooleanSupplier isStill) {
        super(Scenario.open(), isStill);
        Retranslation.onLanguageChange(this, this::translateExample);
        actor.setId("own-actor");
        actor.setAccessibleText(texts.text("own.actor"));
        actor.getItems().setAll(model.scenario().actors());
        actor.setValue(actor.getItems().getFirst());
        delivery.setAccessibleText(texts.text("own.delivery"));
        delayed.setPopupSide(Side.TOP);
        delayed.setId("own-delayed");
        ask.setId("own-ask");
        ask.setOnAction(_ -> typed().step().ifPresent(this::take));
        disconnect.setId("own-disconnect");
        disconnect.setOnAction(_ -> take(typed().disconnect()));

        request.addListener(_ -> updateEnabled());
        Toolbar form = new Toolbar(
                actorAndRequestFields(),
                keyField(),
                values(),
                Panes.row(6, delivery, ask),
                advanceTimeControls(),
                disconnect);
        form.getStyleClass().add("scenario-head");
        layOut(form, StoryLayout.HeadPlace.TOP);
    }

    private Node actorAndRequestFields() {
        ComboBox<Request> requests =
                Inputs.list("own-request", List.of(Request.values()), Request.ACQUIRE, one -> texts.text("own." + one));
        requests.setAccessibleText(texts.text("part.request"));
        request.bind(requests.valueProperty());
        return Panes.row(6, actor, requests);
    }

    private Node keyField() {
        Node keys = field("own.key", key, 7, CustomStepForm::isKeyValid);
        showWhile(request.isNotEqualTo(Request.WRITE), keys);
        return keys;
    }

    private Node values() {
        Node waits = field("own.wait", waitSeconds, 3, CustomStepForm::isWaitValid);
        Node leases = field("own.lease", leaseSeconds, 3, CustomStepForm::isLeaseValid);
        Node tokens = field("own.token", token, 4, CustomStepForm::isTokenValid);
        token.setPromptText(texts.text("own.token.latest"));
        List.of(waits, leases).forEach(node -> showWhile(request.isEqualTo(Request.ACQUIRE), node));
        showWhile(request.isNotEqualTo(Request.ACQUIRE), tokens);
        return Panes.row(6, waits, leases, tokens);
    }

    private static void showWhile(ObservableValue<Boolean> wanted, Node node) {
        node.visibleProperty().bind(wanted);
        node.managedProperty().bind(node.visibleProperty());
    }

    private Node field(String name, TextField field, int columns, Predicate<CustomStepForm> isRight) {
        field.setId(name.replace('.', '-'));
        field.setPrefColumnCount(columns);
        field.setOnAction(_ -> ask.fire());
        field.textProperty().addListener(_ -> updateEnabled());
        validator.check(
                field, () -> isRight.test(typed()) ? Optional.empty() : Optional.of(texts.text(name + ".problem")));
        return Panes.row(4, Labels.forControl(texts.text(name), field), field);
    }

    private Node advanceTimeControls() {
        times.getChildren().add(new Label(texts.text("own.time")));
        LongStream.of(1, 5, 30).forEach(seconds -> {
            Button pass = Buttons.of(
                    "own-pass-" + seconds,
                    Formats.duration(Duration.ofSeconds(seconds)),
                    () -> take(CustomStepForm.pass(seconds)));
            times.getChildren().add(pass);
        });
        return times;
    }

    private CustomStepForm typed() {
        return new CustomStepForm(
                actor.getValue(),
                request.get(),
                key.getText(),
                waitSeconds.getText(),
                leaseSeconds.getText(),
                token.getText(),
                delivery.getValue());
    }

    private String exampleKey() {
        return model.playhead().start().keys().getFirst().key().text();
    }

    /** Renames the example's key, unless the learner has already used it or typed another. */
    private void translateExample() {
        if (model.reports().isEmpty() && model.isOver() && key.getText().equals(exampleKey())) {
            act(() -> model.choose(Scenario.open()));
            key.setText(exampleKey());
        }
    }

    private void take(Step step) {
        act(() -> model.add(step));
    }

    /**
     * Enables or disables the controls. While the learner has yet to guess which rule the pending request triggers, the
     * controls can neither advance the time nor send another request.
     */
    private void updateEnabled() {
        ask.setDisable(!model.takesSteps() || typed().step().isEmpty());
        times.setDisable(!model.takesSteps());
        disconnect.setDisable(!model.takesSteps());
    }

    @Override
    void refresh() {
        super.refresh();
        updateEnabled();
        listDelayedMessages();
    }

    /** There is no script to play, so the delayed messages take the place of the Play button. */
    @Override
    Node mainControl() {
        return delayed;
    }

    private void listDelayedMessages() {
        SceneState scene = model.playhead().scene();
        delayed.getItems().clear();
        for (Message message : scene.delayed()) {
            String name = Narrator.message(message, scene);
            offer(texts.text("own.deliver", name), CustomStepForm.deliver(message));
            offer(texts.text("own.drop", name), CustomStepForm.drop(message));
        }
        delayed.setDisable(scene.delayed().isEmpty() || model.isMoving() || !model.takesSteps());
    }

    private void offer(String text, Step step) {
        MenuItem item = new MenuItem(text);
        item.setMnemonicParsing(false);
        item.setOnAction(_ -> take(step));
        delayed.getItems().add(item);
    }
}
