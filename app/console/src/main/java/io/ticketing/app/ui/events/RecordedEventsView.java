package io.ticketing.app.ui.events;

import io.ticketing.app.export.Exportable;
import io.ticketing.app.export.Instants;
import io.ticketing.app.fx.Frame;
import io.ticketing.app.ui.kit.View;
import io.ticketing.app.words.Texts;
import java.util.List;
import java.util.function.Supplier;
import javafx.scene.layout.BorderPane;

/** What had happened until a moment of a recording, looked for by whatever is known of it. */
public final class RecordedEventsView extends BorderPane implements View {
    private final EventsViewModel events;

    /** The view. */
    public RecordedEventsView(EventsViewModel events) {
        this.events = events;
        getStyleClass().add("event-search");
        setTop(new SearchPane(Texts.beside(RecordedEventsView.class), events.form()));
        setCenter(new EventsView(events));
    }

    /** What can be exported: all events that pass the filter. */
    @Override
    public List<Exportable> exports(Supplier<Instants> now) {
        return List.of(new Exportable.Table("events", events::captured));
    }

    @Override
    public void accept(Frame frame) {
        events.accept(frame);
    }
}
