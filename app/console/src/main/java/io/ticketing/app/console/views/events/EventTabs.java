package io.ticketing.app.console.views.events;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Segments;
import io.ticketing.app.console.kit.Toolbar;
import io.ticketing.app.console.kit.View;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.Exportable;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.recording.archive.Archive;
import io.ticketing.app.operations.settings.Settings.EventLimits;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.control.Button;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/** The Events view, which searches all events that are kept in memory and on disk by any of their fields. */
public final class EventTabs extends BorderPane implements View {
    private final Texts texts = Texts.forPackageOf(EventTabs.class);
    private final EventsViewModel events;
    private final ArchiveViewModel disk;
    private final Archive archive;
    private final EventLimitsBar kept;
    private final LiveEvents live;
    private final ObjectProperty<EventStore> store = new SimpleObjectProperty<>(EventStore.MEMORY);

    /** The places where events are kept and can be searched. */
    enum EventStore {
        MEMORY,
        DISK
    }

    /**
     * Creates the view.
     *
     * @param events the events in memory
     * @param first the initial limits on how much is kept
     * @param changes receives the new limits when the user changes them
     * @param fx runs tasks on the JavaFX thread
     */
    public EventTabs(
            EventsViewModel events, Archive archive, EventLimits first, Consumer<EventLimits> changes, Executor fx) {
        this.events = events;
        this.archive = archive;
        this.disk = new ArchiveViewModel(events.form(), events.rawProperty(), archive, fx);
        this.kept = new EventLimitsBar(texts, first, next -> {
            keep(next);
            changes.accept(next);
        });
        getStyleClass().add("event-search");
        this.live = new LiveEvents(events, events.rawProperty());
        ArchivedEvents archived = new ArchivedEvents(disk, events.rawProperty());
        EventControls controls = new EventControls(events);
        SearchPane fields = new SearchPane(events);
        Button copy = controls.copyButton(() -> {
            switch (store.get()) {
                case MEMORY -> live.copySelected();
                case DISK -> archived.copySelected();
            }
        });
        Toolbar bar = new Toolbar(
                controls.viewTitle(),
                Segments.of("events", one -> texts.text("place." + one), store),
                controls.textFilter(),
                live.heldBackButton(),
                controls.fieldsToggle(fields),
                controls.rawToggle(),
                Panes.row(4, live.pauseButton(), archived.searchAgainButton(), copy, live.clearButton()));
        setTop(new VBox(bar, fields));
        // Both panes stay in the scene, so that both are translated when the language changes.
        setCenter(new StackPane(live, archived));
        live.visibleProperty().bind(store.isEqualTo(EventStore.MEMORY));
        archived.visibleProperty().bind(live.visibleProperty().not());
        setBottom(kept);
        store.addListener((_, _, next) -> disk.open(next == EventStore.DISK));
        keep(first);
    }

    private void keep(EventLimits next) {
        events.setLimit(next.events());
        archive.setLimit(next.diskBytes());
    }

    /**
     * Returns two exportable tables of the events that pass the filter, one from memory and one from disk. The one that
     * is shown comes first.
     */
    @Override
    public List<Exportable> exports(Supplier<ClockMapping> now) {
        Exportable inMemory = new Exportable.Table("events", () -> events.captured());
        Exportable onDisk = new Exportable.Table("events-on-disk", disk::captured);
        return store.get() == EventStore.DISK ? List.of(onDisk, inMemory) : List.of(inMemory, onDisk);
    }

    @Override
    public void accept(Frame frame) {
        events.accept(frame);
        disk.accept(frame);
    }

    @Override
    public void tick(long nowNanos) {
        live.tick(nowNanos);
        kept.show(events.recent());
    }
}
