package io.ticketing.app.console.views.keys.own;

import io.ticketing.app.console.kit.ConsoleDialog;
import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.TypingGuard;
import io.ticketing.app.console.views.actions.requests.AcquireForm;
import io.ticketing.app.operations.action.AcquireLimits;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.protocol.DurationText;
import io.ticketing.protocol.KeyText;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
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
    private final Label change = Labels.note("keep-change", "hint");
    private final int maxSeconds;
    private final ConsoleDialog dialog;
    private final Button confirm;
    private RequestEntry lock;
    private ClockMapping now;
    private Optional<String> obstacle = Optional.empty();
    private boolean isClosed;

    /**
     * Creates the dialog.
     *
     * @param keep receives the new lease in seconds, after the dialog has closed
     */
    KeepDialog(
            @Nullable Window owner,
            RequestEntry lock,
            ClockMapping now,
            Optional<AcquireLimits> limits,
            IntConsumer keep) {
        this.lock = lock;
        this.now = now;
        maxSeconds = limits.map(AcquireLimits::leaseSeconds).orElse(AcquireForm.MAX_SECONDS);
        dialog = new ConsoleDialog(owner, "keep-dialog", texts.text("keep.title", KeyText.escaped(lock.key())));
        confirm = dialog.addConfirmation(
                "keep-confirm",
                texts.text("keep.confirm"),
                () -> typed().ifPresent(seconds -> {
                    close();
                    keep.accept(seconds);
                }));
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
                Panes.column("keep-obstacle", 0, problem, change));
        dialog.onClosed(() -> isClosed = true);
    }

    private OptionalInt typed() {
        return DurationText.wholeInRange(lease.getText(), ChronoUnit.SECONDS, 1, maxSeconds);
    }

    long lockId() {
        return lock.id();
    }

    /** Shows how the lock stands now, and why it cannot be kept if that is so. */
    void refresh(RequestEntry current, Optional<String> whyNot, ClockMapping present) {
        lock = current;
        obstacle = whyNot;
        now = present;
        refresh();
    }

    private void refresh() {
        long leftNanos = lock.lock().orElseThrow().leaseEndNanos() - now.nowNanos();
        Optional<String> whyNot = obstacle.or(() -> problemOfLease(leftNanos));
        problem.setText(whyNot.orElse(""));
        change.setText(
                whyNot.isPresent()
                        ? ""
                        : texts.text(
                                "keep.change",
                                Formats.duration(Duration.ofSeconds(typed().orElseThrow())),
                                Formats.seconds(leftNanos)));
        confirm.setDisable(whyNot.isPresent());
    }

    /** The new lease replaces the rest of the old one, but an operator may expect it to be added. */
    private Optional<String> problemOfLease(long leftNanos) {
        OptionalInt seconds = typed();
        if (seconds.isEmpty()) {
            return Optional.of(texts.text("keep.problem", Integer.toString(maxSeconds)));
        }
        return seconds.getAsInt() < TimeUnit.NANOSECONDS.toSeconds(leftNanos)
                ? Optional.of(texts.text(
                        "keep.shorter",
                        Formats.duration(Duration.ofSeconds(seconds.getAsInt())),
                        Formats.seconds(leftNanos)))
                : Optional.empty();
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
