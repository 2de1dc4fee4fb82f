package io.ticketing.app.console.views.actions.requests;

import io.ticketing.app.console.kit.Card;
import io.ticketing.app.console.kit.CutColumn;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.console.kit.TypingGuard;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.RequestEntry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** Shows one request with its parameters and its status or outcome. Its bytes appear when the user asks for them. */
final class RequestCard extends Card {

    private final Texts texts = Texts.forPackageOf(RequestCard.class);
    private final RequestStatusFormatter formatter;
    private final Label what = Labels.uncut("", "strip-title");
    private final Label subject = Labels.of("", "mono");
    private final Label asked = new Label();
    private final Label elapsed = Labels.uncut("", "muted");
    private final Label status = Labels.wrapped("");
    private final Label lease = new Label();
    private final VBox bytes = Panes.column("request-bytes", 0);
    private final ToggleButton showBytes = new ToggleButton(texts.text("bytes"));
    private final Button releaseButton = TypingGuard.protect(new Button(texts.text("hold.release")));
    private final Button cancelButton = TypingGuard.protect(new Button(texts.text("cancel")));
    private RequestEntry entry;
    private Optional<List<RequestEntry.Frame>> shownFrames = Optional.empty();

    RequestCard(RequestEntry first, NameLookup lookup, Consumer<Intent> intents, CutColumn cuts) {
        this.formatter = new RequestStatusFormatter(lookup);
        entry = first;
        getStyleClass().add("request-card");
        subject.setMinWidth(0);
        cuts.add(subject);
        showBytes.setMinWidth(USE_PREF_SIZE);
        showBytes.setTooltip(new Tooltip(texts.text("bytes.hint")));
        showBytes.setVisible(first.kind() != RequestEntry.Kind.FORCE_RELEASE_BATCH);
        showBytes.managedProperty().bind(showBytes.visibleProperty());
        showBytes.selectedProperty().addListener((_, _, _) -> showBytes());
        bytes.visibleProperty().bind(showBytes.selectedProperty());
        bytes.managedProperty().bind(bytes.visibleProperty());
        releaseButton.setMinWidth(USE_PREF_SIZE);
        releaseButton.managedProperty().bind(releaseButton.visibleProperty());
        cancelButton.setMinWidth(USE_PREF_SIZE);
        cancelButton.managedProperty().bind(cancelButton.visibleProperty());
        cancelButton.setOnAction(_ -> intents.accept(new Intent.CancelAcquire(first.id())));
        for (Label label : List.of(asked, lease)) {
            label.getStyleClass().add("hint");
            label.setWrapText(true);
        }
        lease.managedProperty().bind(lease.textProperty().isNotEmpty());
        HBox top = Panes.row(8, what, subject, Panes.spacer(), cancelButton, releaseButton, showBytes);
        getChildren().addAll(top, Panes.row(8, status, Panes.spacer(), elapsed), asked, lease, bytes);
        releaseButton.setOnAction(_ -> intents.accept(new Intent.Release(entry.key(), entry.fencingToken())));
        Retranslation.onLanguageChange(this, this::showAgain);
    }

    private void showAgain() {
        shownFrames = Optional.empty();
        show(entry);
    }

    void show(RequestEntry next) {
        entry = next;
        what.setText(texts.text("kind." + entry.kind()));
        subject.setText(formatter.subjectOf(entry));
        asked.setText(parametersText(entry));
        status.setText(formatter.of(entry.status()));
        status.getStyleClass().setAll("label", formatter.styleOf(entry.status()));
        releaseButton.setVisible(entry.isHeld());
        cancelButton.setVisible(entry.isWaiting());
        showBytes();
    }

    private void showBytes() {
        if (showBytes.isSelected() && !shownFrames.equals(Optional.of(entry.frames()))) {
            shownFrames = Optional.of(entry.frames());
            bytes.getChildren().clear();
            entry.frames().forEach(frame -> bytes.getChildren().add(new FrameLine(frame, widthProperty())));
            if (entry.frames().isEmpty()) {
                bytes.getChildren().add(Labels.of(texts.text("bytes.none"), "hint"));
            }
        }
    }

    private String parametersText(RequestEntry request) {
        return switch (request.kind()) {
            case ACQUIRE ->
                texts.text(
                        "asked.acquire",
                        Formats.duration(Duration.ofSeconds(request.waitSeconds())),
                        Formats.duration(Duration.ofSeconds(request.leaseSeconds())),
                        Formats.unsigned(request.owner()));
            case RELEASE -> texts.text("asked.release", Formats.unsigned(request.fencingToken()));
            case FORCE_RELEASE ->
                request.reason().isEmpty()
                        ? texts.text("asked.force", Formats.unsigned(request.fencingToken()))
                        : texts.text("asked.force.reason", Formats.unsigned(request.fencingToken()), request.reason());
            case FORCE_RELEASE_BATCH ->
                request.reason().isEmpty()
                        ? texts.text("asked.batch")
                        : texts.text("asked.batch.reason", request.reason());
        };
    }

    /** Updates the elapsed time and the remaining lease. */
    void tick(long nowNanos) {
        long end = entry.isRunning() ? nowNanos : entry.endedNanos();
        elapsed.setText(Formats.duration(end - entry.startedNanos()));
        lease.setText(entry.isHeld() ? leaseText(nowNanos) : "");
    }

    /**
     * Formats the remaining lease. This is an estimate that counts from the reply, so it ends later than the server's
     * lease, which the key table shows.
     */
    private String leaseText(long nowNanos) {
        long leftNanos = entry.estimatedLeaseEndNanos() - nowNanos;
        return leftNanos > 0
                ? texts.text(
                        "hold.left",
                        Formats.seconds(leftNanos),
                        Formats.duration(Duration.ofSeconds(entry.leaseSeconds())))
                : texts.text("hold.over");
    }
}
