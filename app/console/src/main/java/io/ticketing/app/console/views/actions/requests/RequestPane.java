package io.ticketing.app.console.views.actions.requests;

import io.ticketing.app.console.kit.Card;
import io.ticketing.app.console.kit.Ems;
import io.ticketing.app.console.kit.FieldValidator;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.protocol.KeyProblem;
import io.ticketing.protocol.KeyText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;

/**
 * The base class of the request forms. It provides fields that are validated as the user types, a label for the first
 * problem, and a button.
 */
abstract class RequestPane extends Card {
    final Texts texts = Texts.forPackageOf(RequestPane.class);
    private final FieldValidator validator = new FieldValidator();
    private final GridPane grid = new GridPane();
    private final Label reason = Labels.paragraph("");
    private final List<TextField> fields = new ArrayList<>();
    private final List<Supplier<Optional<String>>> problems = new ArrayList<>();

    RequestPane(String heading) {
        grid.getStyleClass().add("form-grid");
        getChildren().addAll(Labels.title(texts.text(heading)), grid);
    }

    final void field(String name, TextField field, Supplier<Optional<String>> problem) {
        Label label = Labels.forControl(texts.text(name), field);
        Ems.minWidth(label, 88);
        GridPane.setHgrow(field, Priority.ALWAYS);
        grid.addRow(fields.size(), label, field);
        fields.add(field);
        problems.add(problem);
        validator.check(field, problem);
    }

    /** Adds the button, which is disabled while a field is invalid or missing. */
    final void finish(Button send, BooleanSupplier isOff, TextField key) {
        send.setMinWidth(USE_PREF_SIZE);
        getChildren().add(Panes.row(8, reason, Panes.spacer(), send));
        Runnable look = () -> {
            send.setDisable(isOff.getAsBoolean());
            showHint(key);
        };
        fields.forEach(field -> field.textProperty().addListener(_ -> look.run()));
        Retranslation.onLanguageChange(this, look);
        look.run();
    }

    /** Shows the first problem or, if there is none, the size of the key. */
    private void showHint(TextField key) {
        Optional<String> first =
                problems.stream().map(Supplier::get).flatMap(Optional::stream).findFirst();
        String meant = KeyText.ofField(key.getText());
        int bytes = meant.getBytes(StandardCharsets.UTF_8).length;
        reason.setText(
                first.orElseGet(() -> texts.text(meant.equals(key.getText()) ? "key.bytes" : "key.escaped", bytes)));
        reason.getStyleClass().setAll("label", first.isPresent() ? "problem" : "hint");
    }

    /** Returns the message for a key's problem. An empty field does not count as an error. */
    final Optional<String> keyProblem(TextField key, Optional<KeyProblem> problem) {
        return key.getText().isEmpty() ? Optional.empty() : problem.map(found -> Texts.localized(found.problem()));
    }

    final Optional<String> problemIf(boolean wrong, String name) {
        return wrong ? Optional.of(texts.text(name)) : Optional.empty();
    }
}
