package io.ticketing.app.ui.events;

import io.ticketing.app.export.ClockMapping;
import io.ticketing.app.export.Exportable;
import io.ticketing.app.fx.Frame;
import io.ticketing.app.ui.kit.View;
import io.ticketing.app.words.Texts;
import java.util.List;
import java.util.function.Supplier;
import javafx.scene.layout.BorderPane;

/** Searches the events of a recording up to the displayed time by any of their fields. */
public final class RecordedEventsView extends BorderPane implements View {
    private final EventsViewModel events;

    public RecordedEventsView(EventsViewModel events) {
        this.events = events;
        getStyleClass().add("event-search");
        setTop(new SearchPane(Texts.forPackageOf(RecordedEventsView.class), events.form()));
        setCenter(new EventsView(events));
    }

    /** Returns the export of all events that pass the filter. */
    @Override
    public List<Exportable> exports(Supplier<ClockMapping> now) {
        return List.of(new Exportable.Table("events", events::captured));
    }

    @Override
    public void accept(Frame frame) {
        events.accept(frame);
    }
}
