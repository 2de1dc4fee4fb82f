package io.ticketing.app.ui.events;

import io.ticketing.app.export.Exportable;
import io.ticketing.app.words.Texts;
import java.util.List;
import javafx.scene.layout.BorderPane;

/** What had happened until a moment of a recording, looked for by whatever is known of it. */
public final class RecordedEventsView extends BorderPane {
    private final EventsViewModel events;

    /** The view. */
    public RecordedEventsView(EventsViewModel events) {
        this.events = events;
        getStyleClass().add("history-view");
        setTop(new SearchPane(Texts.beside(RecordedEventsView.class), events.form()));
        setCenter(new EventsView(events));
    }

    /** What can be exported: all events that pass the filter. */
    public List<Exportable> exports() {
        return List.of(new Exportable.Table("events", events::captured));
    }
}
