package io.ticketing.app.console.views.keys.forcerelease;

import io.ticketing.app.console.kit.ConsoleDialog;
import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.operations.action.release.ForceReleaseRequest;
import io.ticketing.app.operations.action.release.SeenLock;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.tunnel.TunnelIdentity;
import io.ticketing.app.operations.platform.words.Texts;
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
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;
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

    /**
     * Creates the dialog.
     *
     * @param confirmed receives the force-release request when the release button is pressed; the dialog stays open
     */
    ReleaseConfirmation(
            List<SeenLock> locks, Target server, @Nullable Window owner, Consumer<ForceReleaseRequest> confirmed) {
        this.locks = locks;
        this.production = server.safeguards().production();
        this.dialog = new ConsoleDialog(owner, "force-release-dialog", texts.text("title"));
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
        Label warning = Labels.paragraph(texts.text("warning"), "warning-line");
        warning.setGraphic(Icons.of(MaterialDesignA.ALERT, "waiting-icon"));
        reason.setId("force-reason");
        reason.setPromptText(texts.text("reason.prompt"));
        form.getChildren().addAll(warning, Labels.forControl(texts.text("reason"), reason), reason);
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
        dialog.show(cancel);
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
