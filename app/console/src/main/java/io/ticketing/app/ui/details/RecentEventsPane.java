package io.ticketing.app.ui.details;

import io.ticketing.app.archive.EventFormatter;
import io.ticketing.app.archive.EventLine;
import io.ticketing.app.names.NameLookup;
import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import io.ticketing.observer.ReportedEvent;
import java.util.List;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/**
 * Lists the key's latest events, newest first. Each line shows the rule of the specification that applied (such as A4),
 * what happened and the token.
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
            getChildren().setAll(Labels.wrapped(texts.text("events.none"), "muted"));
        } else {
            getChildren().setAll(events.stream().map(this::row).toList());
        }
    }

    private Node row(EventLine line) {
        if (line instanceof EventLine.OfEvent event) {
            return eventRow(event.event());
        }
        String when = line.wallMillis() == 0 ? "" : Formats.timeOfDay(line.wallMillis()) + "  ";
        return Labels.wrapped(when + formatter.line(line, lookup), "muted");
    }

    private Node eventRow(ReportedEvent event) {
        Label time = Labels.of(Formats.timeOfDay(event.wallMillis()), "event-time");
        Label what = new Label(formatter.describe(event));
        what.setMinWidth(0);
        what.setTooltip(new Tooltip(formatter.line(event, lookup)));
        HBox happened = new HBox(6, time, Labels.of(formatter.row(event), "row-badge"), what);
        happened.maxWidthProperty().bind(widthProperty());
        // A token that does not fit wraps to the next line as a whole.
        FlowPane line = new FlowPane(6, 0, happened);
        line.setMinWidth(0);
        Stream.of(formatter.token(event).split("(?=→)", -1))
                .filter(token -> !token.isEmpty())
                .map(Label::new)
                .forEach(line.getChildren()::add);
        line.getStyleClass().add("event-row");
        return line;
    }
}
