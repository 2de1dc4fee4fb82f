package io.ticketing.app.console.views.events;

import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Toolbar;
import javafx.scene.layout.BorderPane;

/** The live list of events as a pane of another view, with the newest at the bottom. Use it only on the JavaFX thread. */
public final class EventsView extends BorderPane {
    private final LiveEvents live;

    /** Creates a pane that has a row for each request, and a toggle for the raw events. */
    public EventsView(EventsViewModel model) {
        this.live = new LiveEvents(model, false);
        EventControls controls = new EventControls(model);
        Toolbar bar = new Toolbar(
                controls.sectionTitle(), controls.textFilter(), controls.fieldsChip(), live.heldBackButton());
        bar.getChildren().add(controls.rawToggle());
        bar.getChildren()
                .add(Panes.row(4, live.pauseButton(), controls.copyButton(live::copySelected), live.clearButton()));
        getStyleClass().add("events-view");
        setTop(bar);
        setCenter(live);
    }

    /** Shows the events that have arrived since the previous call. It does nothing while the pane is hidden. */
    public void tick(long nowNanos) {
        if (isVisible()) {
            live.tick(nowNanos);
        }
    }
}
