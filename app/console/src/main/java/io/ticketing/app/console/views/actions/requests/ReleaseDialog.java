package io.ticketing.app.console.views.actions.requests;

import io.ticketing.app.console.kit.ConsoleDialog;
import io.ticketing.app.console.kit.FieldValidator;
import io.ticketing.app.console.kit.Labels;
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
import javafx.stage.Window;

/** Asks for a key and the token to release it with. Use it only on the JavaFX thread. */
public final class ReleaseDialog {
    private final Texts texts = Texts.forPackageOf(ReleaseDialog.class);
    private final FieldValidator validator = new FieldValidator();
    private final GridPane grid = new GridPane();
    private final TextField key = new TextField();
    private final TextField token = new TextField();
    private final Label hint = Labels.paragraph("");
    private final ConsoleDialog dialog;
    private final Button send;

    /** Creates the dialog, which closes before it passes the release on. */
    public ReleaseDialog(Window owner, Consumer<Intent.Release> releases) {
        dialog = new ConsoleDialog(owner, "release-dialog", texts.text("release"));
        send = TypingGuard.protect(dialog.addAction("release-button", texts.text("send.release"), () -> typed().intent()
                .ifPresent(release -> {
                    close();
                    releases.accept(release);
                })));
        TypingGuard.ignoreSpace(dialog.addCancel("release-cancel", texts.text("cancel")));
        grid.getStyleClass().add("form-grid");
        addField("key", key, this::keyProblem);
        addField("token", token, this::tokenProblem);
        dialog.setContent(440, Labels.paragraph(texts.text("release.explain"), "muted"), grid, hint);
        refresh();
    }

    /** Opens the dialog and returns without waiting for it. */
    public void show() {
        dialog.show(key);
    }

    /** Closes the dialog without releasing anything. */
    public void close() {
        dialog.close();
    }

    private void addField(String name, TextField field, Supplier<Optional<String>> problem) {
        field.setId("release-" + name);
        field.getStyleClass().add("mono");
        TypingGuard.submitFrom(field, send);
        field.textProperty().addListener(_ -> {
            refresh();
            dialog.growToFit();
        });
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
}
