package io.ticketing.app.console.views.keys.acquire;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.FieldValidator;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.views.actions.requests.AcquireForm;
import io.ticketing.app.console.views.actions.requests.TypedKeys;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** The form for acquiring a key. What to expect stands above the key, where the suggestions cannot cover it. */
final class AcquirePane extends VBox {
    private final Texts texts = Texts.forPackageOf(AcquirePane.class);
    private final FieldValidator validator = new FieldValidator();
    private final List<Supplier<Optional<String>>> problems = new ArrayList<>();
    private final AcquireForecast forecast;
    private final TextField key;
    private final TextField waitSeconds;
    private final TextField leaseSeconds;
    private final TextField owner;
    private final Label expected = Labels.note("acquire-forecast");
    private final Label hint = Labels.note("acquire-hint");
    private final Button send;

    AcquirePane(AcquireForm first, AcquireForecast forecast, Consumer<AcquireForm> sent) {
        this.forecast = forecast;
        key = new TextField(first.key());
        waitSeconds = new TextField(first.waitSeconds());
        leaseSeconds = new TextField(first.leaseSeconds());
        owner = new TextField(first.owner());
        send = Buttons.of("acquire-button", texts.text("send.acquire"), () -> sent.accept(typed()));
        send.setDefaultButton(true);
        key.getStyleClass().add("mono");
        owner.setPromptText(texts.text("owner.prompt"));
        getStyleClass().add("acquire-form");
        getChildren()
                .addAll(
                        Labels.title(texts.text("title")),
                        Panes.column("forecast", 0, expected),
                        labelled("key", key, () -> typed().keyProblem().flatMap(TypedKeys::message)),
                        numbers(),
                        Panes.row(8, hint, Panes.spacer(), send));
        showTyped();
    }

    private Node numbers() {
        return Panes.row(
                8,
                labelled(
                        "wait",
                        waitSeconds,
                        () -> problemIf(typed().parsedWaitSeconds().isEmpty(), "problem.wait")),
                labelled(
                        "lease",
                        leaseSeconds,
                        () -> problemIf(typed().parsedLeaseSeconds().isEmpty(), "problem.lease")),
                labelled("owner", owner, () -> problemIf(!typed().isOwnerValid(), "problem.owner")));
    }

    private Node labelled(String name, TextField field, Supplier<Optional<String>> problem) {
        field.setId("acquire-" + name);
        field.textProperty().addListener((_, _, _) -> showTyped());
        problems.add(problem);
        validator.check(field, problem);
        VBox column = new VBox(4, Labels.forControl(texts.text(name), field, "hint"), field);
        HBox.setHgrow(column, Priority.ALWAYS);
        return column;
    }

    private Optional<String> problemIf(boolean isWrong, String name) {
        return isWrong ? Optional.of(texts.text(name)) : Optional.empty();
    }

    private AcquireForm typed() {
        return new AcquireForm(key.getText(), waitSeconds.getText(), leaseSeconds.getText(), owner.getText());
    }

    private void showTyped() {
        Optional<String> problem =
                problems.stream().map(Supplier::get).flatMap(Optional::stream).findFirst();
        send.setDisable(problem.isPresent() || typed().keyProblem().isPresent());
        hint.setText(problem.orElseGet(() -> TypedKeys.size(key.getText())));
        hint.getStyleClass().setAll("label", problem.isPresent() ? "problem" : "hint");
        showForecast();
    }

    void showForecast() {
        expected.setText(forecast.of(typed()));
        key.setAccessibleHelp(expected.getText());
    }

    TextField keyField() {
        return key;
    }
}
