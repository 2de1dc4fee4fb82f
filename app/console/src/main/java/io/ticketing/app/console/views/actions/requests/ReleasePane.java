package io.ticketing.app.console.views.actions.requests;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.Card;
import io.ticketing.app.console.kit.FieldValidator;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.console.kit.TypingGuard;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;

/** The form for releasing a key by its token. */
final class ReleasePane extends Card {
    private final Texts texts = Texts.forPackageOf(ReleasePane.class);
    private final FieldValidator validator = new FieldValidator();
    private final GridPane grid = new GridPane();
    private final TextField key = new TextField();
    private final TextField token = new TextField();
    private final Label hint = Labels.paragraph("");
    private final Button send;

    ReleasePane(Consumer<Intent.Release> releases) {
        send = Buttons.of("release-button", texts.text("send.release"), () -> typed().intent()
                .ifPresent(releases));
        TypingGuard.protect(send);
        grid.getStyleClass().add("form-grid");
        addField("key", key, this::keyProblem);
        addField("token", token, this::tokenProblem);
        getChildren().addAll(Labels.title(texts.text("release")), grid, Panes.row(8, hint, Panes.spacer(), send));
        Retranslation.onLanguageChange(this, this::refresh);
        refresh();
    }

    private void addField(String name, TextField field, Supplier<Optional<String>> problem) {
        field.setId("release-" + name);
        field.getStyleClass().add("mono");
        TypingGuard.submitFrom(field, send);
        field.textProperty().addListener(_ -> refresh());
        GridPane.setHgrow(field, Priority.ALWAYS);
        grid.addRow(grid.getRowCount(), Labels.forControl(texts.text(name), field), field);
        validator.check(field, problem);
    }

    /** Shows the first problem or, if there is none, the size of the key. */
    private void refresh() {
        send.setDisable(typed().intent().isEmpty());
        Optional<String> problem = keyProblem().or(this::tokenProblem);
        hint.setText(problem.orElseGet(() -> TypedKeys.size(key.getText())));
        hint.getStyleClass().setAll("label", problem.isPresent() ? "problem" : "hint");
    }

    private Optional<String> keyProblem() {
        return typed().keyProblem().flatMap(TypedKeys::message);
    }

    private Optional<String> tokenProblem() {
        return token.getText().isEmpty() || typed().fencingToken().isPresent()
                ? Optional.empty()
                : Optional.of(texts.text("problem.token"));
    }

    private ReleaseForm typed() {
        return new ReleaseForm(key.getText(), token.getText());
    }

    void clear() {
        key.clear();
        token.clear();
    }
}
