package io.ticketing.app.console.views.keys.forcerelease;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.ConsoleDialog;
import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Toolbar;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.action.release.ForceReleaseRequest;
import io.ticketing.app.operations.action.release.SeenLock;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.tunnel.TunnelIdentity;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.beans.binding.Bindings;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignL;

/**
 * The part that all force-release dialogs share: the warning, the reason field, the confirmation that production
 * servers require, and the buttons. Cancel is the default button, so Enter releases nothing unless the release button
 * itself has the focus.
 */
final class ReleaseConfirmation {
    private final Texts texts = Texts.forPackageOf(ReleaseConfirmation.class);
    private final ConsoleDialog dialog;
    private final Button release;
    private final Button cancel;
    private final TextField reason = new TextField();
    private final TextField confirmation = new TextField();
    private final VBox form = new VBox(8);
    private final BooleanProperty isPossible = new SimpleBooleanProperty();
    private final List<SeenLock> locks;
    private final boolean production;
    private final ReleaseContext context;
    private final Label warning = Labels.note("force-warning", "warning-line");
    private final Label useWarning = Labels.note("force-use-warning", "warning-line");
    private final Label ownSentence = Labels.note("force-own");
    private final Button releaseOwn = Buttons.of(
            "force-release-own", texts.text("own.release"), MaterialDesignL.LOCK_OPEN_OUTLINE, this::releaseOwn);
    private List<SeenLock> own = List.of();

    /**
     * Creates the dialog.
     *
     * @param confirmed receives the force-release request when the release button is pressed; the dialog stays open
     */
    ReleaseConfirmation(List<SeenLock> locks, ReleaseContext context, Consumer<ForceReleaseRequest> confirmed) {
        this.locks = locks;
        this.context = context;
        this.production = context.server().safeguards().production();
        this.dialog = new ConsoleDialog(context.owner(), "force-release-dialog", texts.text("title"));
        release = dialog.addAction("force-release", texts.text("release"), () -> {
            isPossible.set(false);
            confirmed.accept(order());
        });
        release.setGraphic(Icons.of(MaterialDesignL.LOCK_OPEN_ALERT_OUTLINE));
        release.getStyleClass().addAll("danger-button", "armed");
        release.disableProperty()
                .bind(Bindings.createBooleanBinding(
                        () -> !isPossible.get() || (production && !order().isConfirmed()),
                        isPossible,
                        confirmation.textProperty()));
        cancel = dialog.addCancel("force-cancel", texts.text("cancel"));
        dialog.makeDefault(cancel);
        buildForm();
    }

    /** Returns the server's name, followed by its address if the two differ. */
    static String nameOf(Target server) {
        String address = TunnelIdentity.qualify(server.client().toString(), server.tunnel());
        return server.name().equals(address) ? address : server.name() + " (" + address + ")";
    }

    /** Adds a button that runs the action and does not close the dialog by itself. */
    Button addButton(String id, Runnable action) {
        return dialog.addAside(id, "", action);
    }

    private void buildForm() {
        Toolbar ownLine = new Toolbar(ownSentence, releaseOwn);
        ownLine.getStyleClass().setAll("force-own-line");
        ownLine.visibleProperty().bind(ownSentence.textProperty().isNotEmpty());
        ownLine.managedProperty().bind(ownLine.visibleProperty());
        ownSentence.setGraphic(Icons.of(MaterialDesignA.ACCOUNT_CHECK, "ours-icon"));
        for (Label line : List.of(useWarning, warning)) {
            line.visibleProperty().bind(line.textProperty().isNotEmpty());
            line.setGraphic(Icons.of(MaterialDesignA.ALERT, "waiting-icon"));
        }
        reason.setId("force-reason");
        reason.setPromptText(texts.text("reason.prompt"));
        form.getChildren()
                .addAll(ownLine, useWarning, warning, Labels.forControl(texts.text("reason"), reason), reason);
        if (production) {
            String expected = ForceReleaseRequest.confirmationOf(locks);
            Label ask = Labels.paragraph(texts.text(locks.size() == 1 ? "production" : "production.several", expected));
            ask.setLabelFor(confirmation);
            confirmation.setId("force-typed-key");
            form.getChildren().addAll(ask, confirmation);
        }
    }

    private ForceReleaseRequest order() {
        return new ForceReleaseRequest(
                locks, reason.getText().strip(), confirmation.getText().strip());
    }

    /**
     * Opens the dialog with the given nodes above the form, without blocking. The width is in pixels at the default
     * text size.
     */
    void show(double width, Node... parts) {
        dialog.setContent(
                width, Stream.concat(Stream.of(parts), Stream.of(form)).toArray(Node[]::new));
        examine(locks.stream().map(SeenLock::key).toList());
        dialog.onClosed(() -> examine(List.of()));
        dialog.show(cancel);
    }

    private void examine(List<Key> keys) {
        context.insights().query(query -> query.withExamined(keys));
    }

    /**
     * Shows what the operator must know before confirming. The console's own locks get a plain release instead of a warning.
     *
     * @param areOthersAffected whether a lock of another client may be released
     * @param aboutUse the warning about markers and leaders, or an empty string
     */
    void advise(List<SeenLock> ownLocks, long waitersOfOwn, boolean areOthersAffected, String aboutUse) {
        List<Object> before = shape();
        own = ownLocks;
        releaseOwn.setText(texts.text(own.size() == locks.size() ? "own.release" : "own.release.some"));
        ownSentence.setText(own.isEmpty() ? "" : describeOwn(waitersOfOwn));
        warning.setText(areOthersAffected ? texts.text(own.isEmpty() ? "warning" : "warning.others") : "");
        useWarning.setText(aboutUse);
        if (!shape().equals(before)) {
            fit();
        }
    }

    private List<Object> shape() {
        return List.of(own.size(), warning.getText(), useWarning.getText());
    }

    private String describeOwn(long waiters) {
        if (locks.size() > 1) {
            return texts.text("own.several", own.size(), waiters);
        }
        return waiters == 0 ? texts.text("own.unwanted") : texts.text("own", waiters);
    }

    private void releaseOwn() {
        own.forEach(lock -> context.intents().accept(new Intent.Release(lock)));
        if (own.size() == locks.size()) {
            close();
        } else {
            cancel.requestFocus();
        }
    }

    void setPossible(boolean possible) {
        isPossible.set(possible);
    }

    /** Hides the form and the release button, and turns Cancel into Close. */
    void stopAsking() {
        form.setVisible(false);
        form.setManaged(false);
        release.setVisible(false);
        cancel.setText(texts.text("close"));
        cancel.requestFocus();
    }

    /** Resizes the dialog after its texts have changed. */
    void fit() {
        dialog.fit();
    }

    boolean isShowing() {
        return dialog.isShowing();
    }

    void close() {
        dialog.close();
    }
}
