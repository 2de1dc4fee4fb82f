package io.ticketing.app.console.views.events;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.CopyLabel;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Links;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.console.kit.WrappingRow;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.columns.events.EventFormatter;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.ExplainedRelease;
import io.ticketing.app.operations.state.clients.ClientId;
import io.ticketing.observer.ClientAddress;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.KeyText;
import java.util.Optional;
import java.util.function.Function;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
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
    private final Texts texts = Texts.forPackageOf(EventDetails.class);
    private final EventFormatter formatter = new EventFormatter();
    private final GridPane steps = new GridPane();
    private final Label note = Labels.note("event-note", "hint");
    private final WrappingRow facts = new WrappingRow("event-facts");
    private final Function<EventRow, String> reasons;
    private Optional<Shown> shown = Optional.empty();
    private NameLookup lookup = NameTable.EMPTY;

    /** A row as it was when it was shown, so that an unchanged row is not drawn again. */
    private record Shown(
            EventRow row,
            int events,
            Optional<EventRow.Doubt> doubt,
            Optional<ExplainedRelease> explanation,
            String reason,
            boolean isRaw) {}

    EventDetails(Runnable close, Function<EventRow, String> reasons) {
        this.reasons = reasons;
        setId("event-details");
        getStyleClass().add("event-details");
        steps.getStyleClass().add("event-steps");

        facts.managedProperty().bind(facts.visibleProperty());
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
                .map(row ->
                        new Shown(row, row.events().size(), row.doubt(), row.explanation(), reasons.apply(row), isRaw));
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
        row.clientLink().ifPresent(host -> {
            Hyperlink client = link(lookup.client(row.client()), host);
            client.visibleProperty().bind(facts.visibleProperty().not());
            client.managedProperty().bind(client.visibleProperty());
            steps.addRow(0, client);
        });
        if (what.explanation().isPresent()) {
            note.setText(Texts.localized(what.explanation().get().sentence()));
        } else if (what.reason().isEmpty()) {
            note.setText(what.isRaw() ? "" : noteOn(row));
        } else {
            note.setText(texts.text("details.reason", what.reason()));
        }
        drawFacts(row);
    }

    private String noteOn(EventRow row) {
        if (row.outcome() == Outcome.RELEASED_ELSEWHERE) {
            return texts.text("details.elsewhere");
        }
        ReportedEvent first = row.events().getFirst();
        boolean lacksArrival = RequestType.of(first) != RequestType.NONE && !RequestType.isArrival(first);
        return row.doubt()
                .map(reason -> texts.text("doubt." + reason))
                .orElseGet(() -> lacksArrival ? texts.text("details.unseen") : "");
    }

    private void drawFacts(EventRow row) {
        ReportedEvent event = row.latest();
        facts.getChildren().clear();
        event.keys()
                .forEach(key -> addLink("key", KeyText.escaped(key), KeyText.forField(key), new Subject.OfKey(key)));
        addClient("client", row.client());
        if (!row.holder().equals(event.address())) {
            addClient("holder", row.holder());
        }
        addNumber("token", event.fencingToken());
        addNumber("previous", event.previousToken());
        addNumber("owner", event.owner());
        addNumber("connection", event.connection());
        addNumber("id", event.requestId());
        addFact("protocol", event.address().isEmpty() ? "" : event.wire().label());
        addFact("node", row.node());
    }

    private void addNumber(String name, long unsigned) {
        addFact(name, unsigned == 0 ? "" : Formats.unsigned(unsigned));
    }

    private void addClient(String name, String address) {
        if (!address.isEmpty()) {
            addLink(
                    name,
                    lookup.client(address),
                    ClientAddress.withoutName(address),
                    new Subject.OfAddress(ClientId.hostOf(address)));
        }
    }

    private void addLink(String name, String text, String copied, Subject subject) {
        CopyLabel copy = new CopyLabel(texts.text("details.copy"));
        copy.show("", copied);
        copy.setAccessibleText(texts.text("details.copy.of", text));
        copy.setMinWidth(USE_PREF_SIZE);
        add(name, link(text, subject), copy);
    }

    private static Hyperlink link(String text, Subject subject) {
        Hyperlink link = Links.to(text, () -> subject);
        link.getStyleClass().addAll("mono", Labels.CUT_IN_MIDDLE);
        return link;
    }

    private void addFact(String name, String text) {
        if (!text.isEmpty()) {
            CopyLabel value = new CopyLabel(texts.text("details.copy"), "mono", Labels.CUT_IN_MIDDLE);
            value.show(text, text);
            add(name, value);
        }
    }

    private void add(String name, Node... value) {
        HBox fact = Panes.row(4, Labels.uncut(texts.text("fact." + name), "fact-name"));
        fact.getChildren().addAll(value);

        facts.getChildren().add(fact);
    }
}
