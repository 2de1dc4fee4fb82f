package io.ticketing.app.console.views.events;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Toolbar;
import io.ticketing.app.console.kit.View;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.Exportable;
import java.util.List;
import java.util.function.Supplier;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.VBox;

/** The Events view, which searches the newest events up to the displayed time by any of their fields. */
public final class EventSearchView extends BorderPane implements View {
    private final EventsViewModel events;
    private final LiveEvents live;

    /**
     * Creates the view.
     *
     * @param canGoBack whether the window has the button that shows the server at an earlier time
     */
    public EventSearchView(EventsViewModel events, boolean canGoBack) {
        this.events = events;
        this.live = new LiveEvents(events, canGoBack);
        EventControls controls = new EventControls(events);
        SearchPane fields = new SearchPane(events);
        Toolbar bar = new Toolbar(
                controls.viewTitle(),
                controls.textFilter(),
                live.heldBackButton(),
                controls.fieldsToggle(fields),
                controls.rawToggle(),
                Panes.row(4, live.pauseButton(), controls.copyButton(live::copySelected), live.clearButton()));
        getStyleClass().add("event-search");
        setTop(new VBox(bar, fields));
        setCenter(live);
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

    @Override
    public void tick(long nowNanos) {
        live.tick(nowNanos);
    }
}
