package io.ticketing.app.console.views.keys.own;

import io.ticketing.app.console.kit.ConsoleDialog;
import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.TypingGuard;
import io.ticketing.app.console.views.actions.requests.AcquireForm;
import io.ticketing.app.operations.action.AcquireLimits;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.protocol.DurationText;
import io.ticketing.protocol.KeyText;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntConsumer;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;

/** Asks whether to replace a lock by one with a new lease and a new token. Use it only on the JavaFX thread. */
final class KeepDialog {
    private static final double WIDTH = 460;

    private final Texts texts = Texts.forPackageOf(KeepDialog.class);
    private final TextField lease = new TextField();
    private final Label problem = Labels.note("keep-problem", "problem");
    private final long lockId;
    private final int maxSeconds;
    private final ConsoleDialog dialog;
    private final Button confirm;
    private Optional<String> obstacle = Optional.empty();
    private boolean isClosed;

    /**
     * Creates the dialog.
     *
     * @param keep receives the new lease in seconds, after the dialog has closed
     */
    KeepDialog(@Nullable Window owner, RequestEntry lock, Optional<AcquireLimits> limits, IntConsumer keep) {
        lockId = lock.id();
        maxSeconds = limits.map(AcquireLimits::leaseSeconds).orElse(AcquireForm.MAX_SECONDS);
        dialog = new ConsoleDialog(owner, "keep-dialog", texts.text("keep.title", KeyText.escaped(lock.key())));
        confirm = TypingGuard.protect(
                dialog.addAction("keep-confirm", texts.text("keep.confirm"), () -> typed().ifPresent(seconds -> {
                    close();
                    keep.accept(seconds);
                })));
        TypingGuard.ignoreSpace(dialog.addCancel("keep-cancel", texts.text("keep.cancel")));
        TypingGuard.submitFrom(lease, confirm);
        lease.setId("keep-lease");
        lease.setText(Integer.toString(lock.leaseSeconds()));
        lease.textProperty().addListener(_ -> refresh());
        Label token = Labels.note("keep-token", "warning-line");
        token.setText(texts.text("keep.token", Formats.unsigned(lock.fencingToken())));
        token.setGraphic(Icons.of(MaterialDesignA.ALERT, "waiting-icon"));
        dialog.setContent(
                WIDTH,
                Labels.paragraph(texts.text("keep.how")),
                token,
                new VBox(4, Labels.forControl(texts.text("keep.lease"), lease), lease),
                Panes.column("keep-obstacle", 0, problem));
        dialog.onClosed(() -> isClosed = true);
    }

    private OptionalInt typed() {
        return DurationText.wholeInRange(lease.getText(), ChronoUnit.SECONDS, 1, maxSeconds);
    }

    long lockId() {
        return lockId;
    }

    void setObstacle(Optional<String> next) {
        obstacle = next;
        refresh();
    }

    private void refresh() {
        problem.setText(obstacle.orElseGet(
                () -> typed().isEmpty() ? texts.text("keep.problem", Integer.toString(maxSeconds)) : ""));
        confirm.setDisable(!problem.getText().isEmpty());
    }

    void show() {
        dialog.show(lease);
    }

    void close() {
        dialog.close();
    }

    boolean isClosed() {
        return isClosed;
    }
}
