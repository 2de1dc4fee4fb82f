package io.ticketing.app.console.views.keys.details;

import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.operations.columns.events.EventFormatter;
import io.ticketing.app.operations.columns.events.EventLine;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.observer.ReportedEvent;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

/**
 * Lists the key's latest events, newest first. Each entry says what happened, and below that for which client, when, with
 * which token, and which rule of the specification (such as A4) applied.
 */
final class RecentEventsPane extends VBox {
    private final Texts texts;
    private final NameLookup lookup;
    private final EventFormatter formatter = new EventFormatter();
    private final Label none = Labels.paragraph("", "hint");

    /** The entries are reused, because styling new nodes costs far more than changing their texts. */
    private final List<Entry> entries = new ArrayList<>();

    RecentEventsPane(Texts texts, NameLookup lookup) {
        this.lookup = lookup;
        this.texts = texts;
        getStyleClass().add("key-events");
        getChildren().add(none);
    }

    void show(List<EventLine> events) {
        none.setText(events.isEmpty() ? texts.text("events.none") : "");
        while (entries.size() > events.size()) {
            getChildren().remove(entries.removeLast());
        }
        while (entries.size() < events.size()) {
            entries.add(new Entry());
            getChildren().add(entries.getLast());
        }
        for (int index = 0; index < events.size(); index++) {
            entries.get(index).show(events.get(index));
        }
    }

    private static String capitalized(String text) {
        return text.isEmpty() ? text : Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }

    private final class Entry extends VBox {
        private final Label what = Labels.paragraph("");
        private final Label when = Labels.of("");
        private final Label client = Labels.of("", "muted", Labels.CUT_IN_MIDDLE);
        private final Label token = Labels.of("");
        private final Label rule = Labels.of("");

        Entry() {
            // A fact that does not fit moves to the next line as a whole.
            FlowPane facts = new FlowPane(8, 0, when, token, rule);
            facts.getStyleClass().add("recent-event-facts");
            facts.setMinWidth(0);
            for (Label fact : List.of(client, when, token, rule)) {
                fact.visibleProperty().bind(fact.textProperty().isNotEmpty());
                fact.managedProperty().bind(fact.visibleProperty());
            }
            getStyleClass().add("event-row");
            getChildren().addAll(what, client, facts);
        }

        void show(EventLine line) {
            when.setText(line.wallMillis() == 0 ? "" : Formats.timeOfDay(line.wallMillis()));
            if (line instanceof EventLine.OfEvent ofEvent) {
                showEvent(ofEvent.event());
            } else {
                what.setText(formatter.line(line, lookup));
                List.of(client, token, rule).forEach(fact -> fact.setText(""));
            }
        }

        private void showEvent(ReportedEvent event) {
            what.setText(lookup.releases()
                    .of(event)
                    .map(release -> Texts.localized(release.sentence()))
                    .orElseGet(() -> capitalized(formatter.describe(event))));
            client.setText(event.address().isEmpty() ? "" : lookup.client(event.address()));
            token.setText(
                    event.fencingToken() == 0
                            ? ""
                            : texts.text("events.token", Formats.unsigned(event.fencingToken())));
            rule.setText(
                    event.row() == null
                            ? ""
                            : texts.text("events.rule", event.row().name()));
        }
    }
}
