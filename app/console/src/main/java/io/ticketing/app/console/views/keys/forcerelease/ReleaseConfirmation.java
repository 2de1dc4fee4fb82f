package io.ticketing.app.console.views.keys.forcerelease;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.ClickGuard;
import io.ticketing.app.console.kit.ConsoleDialog;
import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.PastedKeys;
import io.ticketing.app.console.kit.SteadyContent;
import io.ticketing.app.console.kit.TypingGuard;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.action.release.ForceReleaseRequest;
import io.ticketing.app.operations.action.release.SeenLock;
import io.ticketing.app.operations.action.release.SharedReason;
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
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignL;

/**
 * The frame and the form of the force-release dialog: the reason field, the confirmation that production servers
 * require, and the buttons. Typing neither releases a lock nor closes the dialog, and no control moves while the dialog
 * is open.
 */
final class ReleaseConfirmation {
    private final Texts texts = Texts.forPackageOf(ReleaseConfirmation.class);
    private final ConsoleDialog dialog;
    private final Button release;
    private final Button cancel;
    private final TextField reason = new TextField();
    private final TextField confirmation = new TextField();
    private final VBox form = Panes.column("force-form", 0);
    private final BooleanProperty isPossible = new SimpleBooleanProperty();
    private final List<SeenLock> locks;
    private final BooleanProperty isProduction = new SimpleBooleanProperty();
    private final ReleaseContext context;
    private final Label ownSentence = Labels.note("force-own");
    private final Button releaseOwn = Buttons.of(
            "force-release-own", texts.text("own.release"), MaterialDesignL.LOCK_OPEN_OUTLINE, this::releaseOwn);
    private List<SeenLock> own = List.of();

    /** Whether this dialog has closed to ask about more locks, for the same reason. */
    private boolean isContinued;

    /**
     * Creates the dialog.
     *
     * @param confirmed receives the force-release request when the release button is pressed; the dialog stays open
     */
    ReleaseConfirmation(List<SeenLock> locks, ReleaseContext context, Consumer<ForceReleaseRequest> confirmed) {
        this.locks = locks;
        this.context = context;
        this.dialog = new ConsoleDialog(context.owner(), "force-release-dialog", texts.text("title"));
        release = dialog.addConfirmation("force-release", texts.text("release"), () -> {
            isPossible.set(false);
            confirmed.accept(order());
        });
        release.setGraphic(Icons.of(MaterialDesignL.LOCK_OPEN_ALERT_OUTLINE));
        release.getStyleClass().addAll("danger-button", "armed");
        release.disableProperty()
                .bind(Bindings.createBooleanBinding(
                        () -> !isPossible.get() || (isProduction.get() && !order().isConfirmed()),
                        isPossible,
                        isProduction,
                        confirmation.textProperty()));
        cancel = dialog.addCancel("force-cancel", texts.text("cancel"));
        Buttons.deliberate(releaseOwn);
        TypingGuard.submitFrom(reason, release);
        TypingGuard.submitFrom(confirmation, release);
        TypingGuard.ignoreSpace(cancel);
        buildForm();
    }

    /**
     * Adds a button that leads to a dialog about more locks. It keeps its room while it is hidden and when its text gets
     * shorter, because on some platforms the other buttons would move.
     */
    Button addButton(String id, String longestText, Runnable askAgain) {
        Button button = dialog.addAside(id, longestText, () -> {
            isContinued = true;
            close();
            askAgain.run();
        });
        button.managedProperty().unbind();
        button.widthProperty().subscribe((_, width) -> button.setMinWidth(width.doubleValue()));
        TypingGuard.ignoreSpace(button);
        return ClickGuard.protect(button);
    }

    /** Takes over the reason if the earlier dialog has led to this one. */
    void continueFrom(ReleaseConfirmation earlier) {
        if (earlier.isContinued) {
            reason.setText(earlier.reason.getText());
        }
    }

    private void buildForm() {
        // The button comes first, where a sentence that changes its length cannot move it.
        HBox ownLine = new HBox(releaseOwn, ownSentence);
        ownLine.getStyleClass().setAll("force-own-line");
        ownLine.visibleProperty().bind(ownSentence.textProperty().isNotEmpty());
        ownLine.managedProperty().bind(ownLine.visibleProperty());
        ownSentence.setGraphic(Icons.of(MaterialDesignA.ACCOUNT_CHECK, "ours-icon"));
        reason.setId("force-reason");
        reason.setPromptText(texts.text("reason.prompt"));
        HBox reasonLine = new HBox(Labels.forControl(texts.text("reason"), reason), reason);
        reasonLine.getStyleClass().setAll("force-reason-line");
        HBox.setHgrow(reason, Priority.ALWAYS);
        form.getChildren().addAll(ownLine, reasonLine);
        if (SharedReason.isPossible(context.keys().state().nodes())) {
            // A prompt would vanish with the first letter, or with the focus.
            Label shared = Labels.note("force-shared", "hint");
            shared.setText(texts.text("reason.shared"));
            reason.setAccessibleHelp(shared.getText());
            form.getChildren().add(shared);
        }
    }

    /** Asks for the key to be typed while the server is marked as production. The field stays once it has appeared. */
    void setProduction(boolean production) {
        isProduction.set(production);
        if (production && !form.getChildren().contains(confirmation)) {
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
     * Opens the dialog without blocking. The width is in pixels at the default text size.
     *
     * @param facts the nodes at the top, where only the last may change its height
     * @param notes the sentences below them, which may come, go and change their length
     */
    void show(double width, List<Node> facts, List<Node> notes) {
        List<Node> allNotes = Stream.concat(notes.stream(), Stream.of(PastedKeys.warningFor(confirmation)))
                .toList();
        dialog.setSteadyContent(new SteadyContent(width, facts, allNotes, form));
        examine(locks.stream().map(SeenLock::key).toList());
        dialog.onClosed(() -> examine(List.of()));
        dialog.show(reason);
        reason.end();
    }

    private void examine(List<Key> keys) {
        context.insights().query(query -> query.withExamined(keys));
    }

    /** Offers an ordinary release, which needs no warning, for those of the locks that this console holds. */
    void offerPlainRelease(List<SeenLock> ownLocks, long waitersOfOwn) {
        own = ownLocks;
        releaseOwn.setText(texts.text(own.size() == locks.size() ? "own.release" : "own.release.some"));
        ownSentence.setText(own.isEmpty() ? "" : describeOwn(waitersOfOwn));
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
            reason.requestFocus();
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

    boolean isShowing() {
        return dialog.isShowing();
    }

    void close() {
        dialog.close();
    }
}
