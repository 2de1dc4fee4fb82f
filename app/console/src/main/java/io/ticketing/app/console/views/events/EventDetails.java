package io.ticketing.app.console.views.events;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.CopyLabel;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.recording.archive.EventFormatter;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.observer.ClientAddress;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.KeyText;
import java.util.Optional;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/**
 * The details of the selected row: its raw events, each with the rule of the specification that applied (such as A4),
 * and the fields that the table leaves out. Use it only on the JavaFX thread.
 */
final class EventDetails extends HBox {
    /** The width that the padding and the close button take, in pixels. */
    private static final double MARGIN_WIDTH = 56;

    private final Texts texts = Texts.forPackageOf(EventDetails.class);
    private final EventFormatter formatter = new EventFormatter();
    private final GridPane steps = new GridPane();
    private final Label note = Labels.note("event-note", "hint");
    private final FlowPane facts = new FlowPane();
    private Optional<Shown> shown = Optional.empty();
    private NameLookup lookup = NameTable.EMPTY;

    /** A row as it was when it was shown, so that an unchanged row is not drawn again. */
    private record Shown(EventRow row, int events, Optional<EventRow.Doubt> doubt, boolean isRaw) {}

    EventDetails(Runnable close) {
        setId("event-details");
        getStyleClass().add("event-details");
        steps.getStyleClass().add("event-steps");
        facts.getStyleClass().add("event-facts");
        facts.managedProperty().bind(facts.visibleProperty());
        facts.setMinWidth(0);
        // Give the pane its available width, or it computes its height for a narrower one.
        facts.prefWrapLengthProperty().bind(widthProperty().subtract(MARGIN_WIDTH));
        VBox content = Panes.column("event-details-content", 0, steps, note, facts);
        content.setMinWidth(0);
        setHgrow(content, Priority.ALWAYS);
        Button closing = Buttons.icon("event-details-close", texts.text("details.close"), MaterialDesignC.CLOSE, close);
        closing.getStyleClass().add("flat");
        getChildren().addAll(content, closing);
        managedProperty().bind(visibleProperty());
        setVisible(false);
        Retranslation.onLanguageChange(this, () -> shown.ifPresent(this::draw));
    }

    /** Shows only the events and the client, for a pane that has little height. */
    void setCompact(boolean isCompact) {
        facts.setVisible(!isCompact);
    }

    /** Shows the row, or hides the details if the row is null or a marker. */
    void show(@Nullable EventRow selected, boolean isRaw, NameLookup names) {
        lookup = names;
        Optional<Shown> next = Optional.ofNullable(selected)
                .filter(row -> !row.isMarker())
                .map(row -> new Shown(row, row.events().size(), row.doubt(), isRaw));
        if (!next.equals(shown)) {
            shown = next;
            setVisible(next.isPresent());
            next.ifPresent(this::draw);
        }
    }

    private void draw(Shown what) {
        EventRow row = what.row();
        steps.getChildren().clear();
        for (ReportedEvent event : row.events()) {
            steps.addRow(
                    steps.getRowCount(),
                    Labels.uncut(Formats.timeOfDay(event.wallMillis()), "mono", "muted"),
                    Labels.uncut(formatter.row(event), "mono", "rule"),
                    Labels.of(formatter.describe(event), Labels.CUT_AT_END));
        }
        // A pane that is too low for the facts may also be too narrow for the table's column of clients.
        Label client = Labels.of(lookup.client(row.client()), "muted", Labels.CUT_IN_MIDDLE);
        client.visibleProperty().bind(facts.visibleProperty().not());
        client.managedProperty().bind(client.visibleProperty());
        steps.addRow(0, client);
        note.setText(what.isRaw() ? "" : noteOn(row));
        drawFacts(row);
    }

    private String noteOn(EventRow row) {
        ReportedEvent first = row.events().getFirst();
        boolean lacksArrival = RequestType.of(first) != RequestType.NONE && !RequestType.isArrival(first);
        return row.doubt()
                .map(reason -> texts.text("doubt." + reason))
                .orElseGet(() -> lacksArrival ? texts.text("details.unseen") : "");
    }

    private void drawFacts(EventRow row) {
        ReportedEvent event = row.latest();
        facts.getChildren().clear();
        event.keys().forEach(key -> addFact("key", KeyText.escaped(key), KeyText.forField(key)));
        addFact(
                "client",
                row.client().isEmpty() ? "" : lookup.client(row.client()),
                ClientAddress.withoutName(row.client()));
        if (!event.holderAddress().equals(event.address())) {
            addFact("holder", lookup.client(event.holderAddress()), ClientAddress.withoutName(event.holderAddress()));
        }
        addNumber("token", event.fencingToken());
        addNumber("previous", event.previousToken());
        addNumber("owner", event.owner());
        addNumber("connection", event.connection());
        addNumber("id", event.requestId());
        String protocol = event.address().isEmpty() ? "" : event.wire().label();
        addFact("protocol", protocol, protocol);
        addFact("node", row.node(), row.node());
    }

    private void addNumber(String name, long unsigned) {
        String digits = unsigned == 0 ? "" : Formats.unsigned(unsigned);
        addFact(name, digits, digits);
    }

    private void addFact(String name, String text, String copied) {
        if (!text.isEmpty()) {
            CopyLabel value = new CopyLabel(texts.text("details.copy"), "mono", Labels.CUT_IN_MIDDLE);
            value.show(text, copied);
            HBox fact = Panes.row(4, Labels.uncut(texts.text("fact." + name), "fact-name"), value);
            fact.maxWidthProperty().bind(facts.widthProperty());
            facts.getChildren().add(fact);
        }
    }
}
