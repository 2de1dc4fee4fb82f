package io.ticketing.app.console.views.actions.requests;

import io.ticketing.app.operations.action.Intent;
import java.util.List;
import java.util.function.Consumer;
import javafx.scene.control.Button;
import javafx.scene.control.TextField;

/** The form for releasing a key. */
final class ReleasePane extends RequestPane {
    private final TextField key = new TextField();
    private final TextField token = new TextField();
    private final Button send = new Button(texts.text("send.release"));

    ReleasePane(Consumer<Intent.Release> releases) {
        super("release");
        key.setId("release-key");
        key.getStyleClass().add("mono");
        token.getStyleClass().add("mono");
        token.setId("release-token");
        send.setId("release-button");
        send.setOnAction(_ -> typed().intent().ifPresent(releases));
        List.of(key, token).forEach(field -> field.setOnAction(_ -> send.fire()));
        field("key", key, () -> keyProblem(key, typed().keyProblem()));
        field(
                "token",
                token,
                () -> problemIf(
                        !token.getText().isEmpty() && typed().fencingToken().isEmpty(), "problem.token"));
        finish(send, () -> typed().intent().isEmpty(), key);
    }

    private ReleaseForm typed() {
        return new ReleaseForm(key.getText(), token.getText());
    }

    void clear() {
        key.clear();
        token.clear();
    }
}
