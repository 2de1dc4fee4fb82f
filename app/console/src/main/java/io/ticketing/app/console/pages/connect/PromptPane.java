package io.ticketing.app.console.pages.connect;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.Card;
import io.ticketing.app.console.kit.Focus;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.console.pages.connect.ConnectViewModel.Prompt;
import io.ticketing.app.operations.platform.words.Texts;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.PasswordField;
import javafx.scene.layout.FlowPane;

/** Shows the current {@link Prompt}, such as a request for tokens or for the passphrase of the token file. */
final class PromptPane extends Card {
    private final Texts texts;
    private final ConnectViewModel model;
    private final PromptFormatter formatter = new PromptFormatter();
    private final Label message = Labels.paragraph("");
    private final Label effect = Labels.paragraph("", "mono");
    private final PasswordField passphrase = new PasswordField();
    private final PasswordField again = new PasswordField();
    private final Button open;
    private final Button allow;
    private final Button cancel;

    PromptPane(Texts texts, ConnectViewModel model) {
        this.texts = texts;
        this.model = model;
        this.open = new Button(texts.text("passphrase.open"));
        this.allow = Buttons.deliberate(
                Buttons.of("connect-allow-tunnel", texts.text("prompt.tunnel.allow"), model::confirmTunnel));
        this.cancel = new Button(texts.text("prompt.cancel"));
        setId("connect-standing");
        getStyleClass().add("standing");
        managedProperty().bind(visibleProperty());
        message.setId("connect-standing-words");
        prepare(passphrase, "connect-passphrase", "passphrase");
        prepare(again, "connect-passphrase-again", "passphrase.again");
        open.setId("connect-unseal");
        open.managedProperty().bind(open.visibleProperty());
        open.setOnAction(_ -> unseal());
        allow.managedProperty().bind(allow.visibleProperty());
        effect.setId("connect-tunnel-effect");
        cancel.setId("connect-cancel");
        cancel.setOnAction(_ -> model.cancel());
        getChildren().addAll(message, effect, passphrase, again, new FlowPane(8, 4, open, allow, cancel));
        model.promptProperty().addListener(_ -> show());
        Retranslation.onLanguageChange(this, this::updateMessage);
        // A prompt may appear before the view is opened, when no field can take the focus yet.
        Focus.whenShown(passphrase, this::show);
        show();
    }

    private void prepare(PasswordField field, String id, String name) {
        field.setId(id);
        field.setPromptText(texts.text(name));
        field.setAccessibleText(texts.text(name));
        field.managedProperty().bind(field.visibleProperty());
        field.setOnAction(_ -> unseal());
        field.textProperty().addListener(_ -> open.setDisable(!isReady()));
    }

    private boolean isReady() {
        return !passphrase.getText().isEmpty()
                && (!again.isVisible() || passphrase.getText().equals(again.getText()));
    }

    private void unseal() {
        if (isReady()) {
            char[] typed = passphrase.getText().toCharArray();
            passphrase.clear();
            again.clear();
            model.unseal(typed);
        }
    }

    private void show() {
        Prompt now = model.promptProperty().get();
        boolean asks = now instanceof Prompt.PassphraseWanted;
        setVisible(!(now instanceof Prompt.None));
        passphrase.setVisible(asks);
        again.setVisible(now instanceof Prompt.PassphraseWanted wanted && wanted.isNew());
        open.setVisible(asks);
        open.setDisable(!isReady());
        allow.setVisible(now instanceof Prompt.ConfirmTunnel);
        updateMessage();
        if (asks) {
            passphrase.requestFocus();
        } else if (allow.isVisible()) {
            cancel.requestFocus();
        }
    }

    private void updateMessage() {
        Prompt now = model.promptProperty().get();
        message.setText(formatter.of(now));
        effect.setText(
                now instanceof Prompt.ConfirmTunnel question
                        ? question.server()
                                .access()
                                .tunnel()
                                .value()
                                .map(formatter::effectOf)
                                .orElse("")
                        : "");
    }
}
