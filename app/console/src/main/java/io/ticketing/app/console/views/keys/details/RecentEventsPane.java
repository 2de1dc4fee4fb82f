package io.ticketing.app.console.views.keys.details;

import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.recording.archive.EventFormatter;
import io.ticketing.app.operations.recording.archive.EventLine;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.observer.ReportedEvent;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

/**
 * Lists the key's latest events, newest first. Each entry says what happened, and below that when, for which client, with which token, and which rule of the specification (such as A4) applied.
 */
final class RecentEventsPane extends VBox {
    private final Texts texts;
    private final NameLookup lookup;
    private final EventFormatter formatter = new EventFormatter();

    RecentEventsPane(Texts texts, NameLookup lookup) {
        this.lookup = lookup;
        this.texts = texts;
        getStyleClass().add("key-events");
    }

    void show(List<EventLine> events) {
        if (events.isEmpty()) {
            getChildren().setAll(Labels.paragraph(texts.text("events.none"), "hint"));
        } else {
            getChildren().setAll(events.stream().map(this::row).toList());
        }
    }

    private Node row(EventLine line) {
        if (line instanceof EventLine.OfEvent event) {
            return eventRow(event.event());
        }
        String when = line.wallMillis() == 0 ? "" : Formats.timeOfDay(line.wallMillis()) + "  ";
        return Labels.paragraph(when + formatter.line(line, lookup), "hint");
    }

    private Node eventRow(ReportedEvent event) {
        // A fact that does not fit moves to the next line as a whole.
        FlowPane facts = new FlowPane(8, 0, Labels.of(Formats.timeOfDay(event.wallMillis())));
        facts.getStyleClass().add("recent-event-facts");
        facts.setMinWidth(0);
        if (!event.address().isEmpty()) {
            Label client = Labels.of(lookup.client(event.address()), Labels.CUT_IN_MIDDLE);
            client.maxWidthProperty().bind(widthProperty());
            facts.getChildren().add(client);
        }
        if (event.fencingToken() != 0) {
            facts.getChildren().add(Labels.of(texts.text("events.token", Formats.unsigned(event.fencingToken()))));
        }
        if (event.row() != null) {
            facts.getChildren()
                    .add(Labels.of(texts.text("events.rule", event.row().name())));
        }
        return Panes.column("event-row", 0, Labels.paragraph(capitalized(formatter.describe(event))), facts);
    }

    private static String capitalized(String text) {
        return text.isEmpty() ? text : Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }
}
