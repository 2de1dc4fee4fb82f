package io.ticketing.app.console.views.actions;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.ClickGuard;
import io.ticketing.app.console.kit.Clipboards;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.TypingGuard;
import io.ticketing.app.console.kit.WrappingRow;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.action.audit.AuditTrail;
import io.ticketing.app.operations.action.story.RequestStatusFormatter;
import io.ticketing.app.operations.action.story.RequestStory;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.protocol.KeyText;
import io.ticketing.protocol.WireVersion;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/**
 * Shows everything about one request, because the table hides some columns and cuts others. A request of this window also
 * has its story, its bytes, and a button while it can be cancelled or released.
 */
final class ActionDetails extends BorderPane {
    private final Texts texts = Texts.forPackageOf(ActionDetails.class);
    private final ActionColumns columns;
    private final RequestStatusFormatter formatter;
    private final Label status = Labels.note("request-status", "strip-title");
    private final Label clock = Labels.paragraph("", "hint");
    private final WrappingRow facts = new WrappingRow("event-facts");
    private final Supplier<ClockMapping> moment;
    private final RequestStoryPane story;
    private final Button cancel;
    private final Button release;
    private final Button copy = Buttons.of("request-copy", texts.text("copy"), this::copyStory);
    private Optional<RequestEntry> request = Optional.empty();

    ActionDetails(
            NameLookup names,
            Supplier<List<RequestStory.Step>> circumstances,
            Supplier<ClockMapping> moment,
            Consumer<Intent> intents,
            Runnable close) {
        this.columns = ActionColumns.complete(names);
        this.moment = moment;
        this.story = new RequestStoryPane(new RequestStory(names), circumstances, widthProperty());
        this.formatter = new RequestStatusFormatter(names);
        this.cancel = button(
                "request-cancel", texts.text("cancel"), entry -> intents.accept(new Intent.CancelAcquire(entry.id())));
        this.release = button(
                "request-release",
                texts.text("release"),
                entry -> intents.accept(new Intent.Release(entry.key(), entry.fencingToken())));
        // Release must not take the place of Cancel when the key is granted.
        cancel.managedProperty().bind(cancel.visibleProperty().or(release.visibleProperty()));
        release.managedProperty().bind(release.visibleProperty());
        copy.managedProperty().bind(copy.visibleProperty());
        setId("action-details");
        getStyleClass().add("action-details");

        Button hide = Buttons.icon("request-close", texts.text("close"), MaterialDesignC.CLOSE, close);
        // The buttons come first, where a sentence that changes its length cannot move them.
        HBox head = Panes.row(8, cancel, release, status, Panes.spacer(), story.bytesSwitch(), copy, hide);
        head.getStyleClass().add("action-head");
        setTop(head);
        setCenter(Panes.scrolling(Panes.column("action-body", 4, clock, story, facts)));
    }

    private Button button(String id, String text, Consumer<RequestEntry> action) {
        Button button = TypingGuard.protect(Buttons.of(id, text, () -> request.ifPresent(action)));
        ClickGuard.protect(
                button, () -> request.map(RequestEntry::id), () -> moment.get().nowNanos());
        return button;
    }

    void show(ActionRow row) {
        request = row.request();
        copy.setVisible(request.isPresent());
        cancel.setVisible(request.filter(RequestEntry::isWaiting).isPresent());
        release.setVisible(!row.isLost() && request.filter(RequestEntry::isHeld).isPresent());
        status.setText(request.filter(_ -> !row.isLost())
                .map(entry -> formatter.of(entry.status()))
                .orElseGet(() -> columns.get("outcome").text(row, 0)));
        facts.getChildren().clear();
        columns.onScreen().stream()
                .filter(column -> !column.id().equals("outcome"))
                .forEach(column -> addFact(columns.title(column.id()), column.text(row, 0)));

        request.filter(RequestEntry::isAcquire).ifPresent(this::addFacts);
        tick();
    }

    /** The title names the request, its key and its date, because the copy is read without the table. */
    private void copyStory() {
        request.ifPresent(entry -> {
            ClockMapping now = moment.get();
            String title = texts.text(
                    "copy.title",
                    texts.ofStored("stored.", AuditTrail.actionOf(entry)),
                    KeyText.escaped(entry.key()),
                    Formats.zonedDateTime(Instant.ofEpochMilli(now.wallMillisAt(entry.startedNanos()))),
                    status.getText());
            Clipboards.copy(Stream.concat(Stream.of(title), story.lines(now)).collect(Collectors.joining("\n")));
        });
    }

    private void addFacts(RequestEntry acquire) {
        addFact(texts.text("fact.wait"), Formats.duration(Duration.ofSeconds(acquire.waitSeconds())));
        addFact(texts.text("fact.lease"), Formats.duration(Duration.ofSeconds(acquire.leaseSeconds())));
        if (acquire.frames().stream().noneMatch(frame -> frame.wire() == WireVersion.V0_4)) {
            addFact(texts.text("fact.owner"), Formats.unsigned(acquire.owner()));
        }
    }

    private void addFact(String name, String value) {
        if (!value.isEmpty()) {
            facts.getChildren().add(new HBox(4, Labels.uncut(name, "fact-name"), Labels.paragraph(value)));
        }
    }

    /** Updates the story, the elapsed time and the remaining lease. */
    void tick() {
        ClockMapping now = moment.get();
        clock.setText(request.map(entry -> timeOf(entry, now.nowNanos())).orElse(""));
        story.show(request, now);
    }

    private String timeOf(RequestEntry entry, long nowNanos) {
        if (entry.isRunning()) {
            return texts.text("time.running", Formats.seconds(nowNanos - entry.startedNanos()));
        }
        if (entry.isHeldAt(nowNanos)) {
            return texts.text(
                    "time.left", Formats.seconds(entry.lock().orElseThrow().leaseEndNanos() - nowNanos));
        }
        // A request that the console has abandoned has no end.
        return entry.endedNanos() == 0
                ? ""
                : texts.text("time.took", Formats.duration(entry.endedNanos() - entry.startedNanos()));
    }
}
