package io.ticketing.app.ui.requests;

import io.ticketing.app.intent.Intent;
import io.ticketing.app.names.NameLookup;
import io.ticketing.app.state.RequestEntry;
import io.ticketing.app.state.RequestStatus;
import io.ticketing.app.ui.kit.Card;
import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.ui.kit.Panes;
import io.ticketing.app.ui.kit.Retranslation;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import java.util.List;
import java.util.function.Consumer;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** Shows one request: its parameters, its status or outcome, and its bytes field by field. */
final class RequestCard extends Card {
    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    private final Texts texts = Texts.forPackageOf(RequestCard.class);
    private final RequestStatusFormatter formatter;
    private final Label what = Labels.title("");
    private final Label asked = new Label();
    private final Label elapsed = Labels.uncut("", "muted");
    private final Label status = Labels.wrapped("");
    private final Label lease = new Label();
    private final VBox bytes = new VBox(6);
    private final Button releaseButton = new Button(texts.text("hold.release"));
    private RequestEntry entry;
    private List<RequestEntry.Frame> shownFrames = List.of();

    RequestCard(RequestEntry first, NameLookup lookup, Consumer<Intent> intents) {
        this.formatter = new RequestStatusFormatter(lookup);
        entry = first;
        what.setMinWidth(0);
        releaseButton.setMinWidth(USE_PREF_SIZE);
        releaseButton.managedProperty().bind(releaseButton.visibleProperty());
        for (Label label : List.of(asked, lease)) {
            label.getStyleClass().add("hint");
            label.setWrapText(true);
        }
        lease.managedProperty().bind(lease.textProperty().isNotEmpty());
        HBox top = Panes.row(8, what, Panes.spacer(), elapsed, releaseButton);
        getChildren().addAll(top, asked, status, lease, bytes);
        releaseButton.setOnAction(_ -> intents.accept(new Intent.Release(entry.key(), entry.fencingToken())));
        if (first.kind() != RequestEntry.Kind.FORCE_RELEASE_BATCH) {
            bytes.getChildren().setAll(noBytes());
        }
        Retranslation.onLanguageChange(this, this::showAgain);
    }

    private void showAgain() {
        if (!shownFrames.isEmpty()) {
            shownFrames = List.of();
        }
        show(entry);
    }

    void show(RequestEntry next) {
        entry = next;
        what.setText(String.join("  ", texts.text("kind." + entry.kind()), formatter.subjectOf(entry)));
        asked.setText(parametersText(entry));
        status.setText(formatter.of(entry.status()));
        status.getStyleClass().setAll("label", formatter.styleOf(entry.status()));
        releaseButton.setVisible(isHeld());
        if (!entry.frames().equals(shownFrames)) {
            shownFrames = entry.frames();
            bytes.getChildren()
                    .setAll(shownFrames.stream()
                            .map(frame -> new FrameLine(frame, widthProperty()))
                            .toList());
        }
    }

    private String parametersText(RequestEntry request) {
        return switch (request.kind()) {
            case ACQUIRE ->
                texts.text(
                        "asked.acquire",
                        request.waitSeconds(),
                        request.leaseSeconds(),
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

    private boolean isHeld() {
        return entry.status() instanceof RequestStatus.Granted granted && granted.held();
    }

    private Label noBytes() {
        return Labels.of(texts.text("bytes.none"), "hint");
    }

    /** Updates the elapsed time and the remaining lease. */
    void tick(long nowNanos) {
        long end = entry.isRunning() ? nowNanos : entry.endedNanos();
        elapsed.setText(Formats.duration(end - entry.startedNanos()));
        lease.setText(isHeld() ? leaseText(nowNanos) : "");
    }

    /**
     * Formats the remaining lease. This is an estimate that counts from the reply, so it ends later than the server's
     * lease, which the key table shows.
     */
    private String leaseText(long nowNanos) {
        long leftNanos = entry.endedNanos() + entry.leaseSeconds() * NANOS_PER_SECOND - nowNanos;
        return leftNanos > 0
                ? texts.text("hold.left", Formats.seconds(leftNanos), entry.leaseSeconds())
                : texts.text("hold.over");
    }
}
