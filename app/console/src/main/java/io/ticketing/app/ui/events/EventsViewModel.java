package io.ticketing.app.ui.events;

import io.ticketing.app.archive.EventLine;
import io.ticketing.app.export.RowSource;
import io.ticketing.app.export.TableSnapshot;
import io.ticketing.app.fx.Frame;
import io.ticketing.app.names.NameLookup;
import io.ticketing.app.settings.Settings.EventLimits;
import io.ticketing.app.state.ConsoleState;
import io.ticketing.app.state.HistoryEvents;
import io.ticketing.app.table.EventColumns;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyLongProperty;
import javafx.beans.property.ReadOnlyLongWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.StringProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import org.jspecify.annotations.Nullable;

/**
 * Holds the newest events in memory that pass the filter, newest last. While it is paused, the list stays unchanged and
 * new events are only counted. A worker searches all events in memory, and new events are filtered as they arrive. Use
 * this class only on the JavaFX thread.
 */
public final class EventsViewModel {
    /** The number of lines that the list shows. */
    static final int SHOWN = 2_000;

    private final Executor worker;
    private final Executor fx;
    private final EventFilterForm form;
    private final RecentEvents recent = new RecentEvents(EventLimits.DEFAULT.events());
    private final KeyEventCache last = new KeyEventCache();
    private final AtomicInteger newestSearch = new AtomicInteger();
    private final ObservableList<EventLine> shown = FXCollections.observableArrayList();
    private final BooleanProperty paused = new SimpleBooleanProperty();
    private final ReadOnlyLongWrapper heldBack = new ReadOnlyLongWrapper();
    private boolean isSearching;
    private HistoryEvents earlier = HistoryEvents.NONE;

    /**
     * Creates an empty list.
     *
     * @param wall the clock that relative times in the filter count back from
     * @param worker searches the events in memory
     * @param fx runs tasks on the JavaFX thread
     */
    public EventsViewModel(InstantSource wall, NameLookup lookup, Executor worker, Executor fx) {
        this.form = new EventFilterForm(wall, ZoneId.systemDefault(), lookup);
        this.worker = worker;
        this.fx = fx;
        form.filterProperty().addListener(_ -> search());
        paused.addListener((_, _, isPaused) -> {
            if (!isPaused) {
                search();
            }
        });
    }

    /** Sets the maximum number of lines to keep in memory. */
    public void setLimit(int events) {
        recent.limit(events);
    }

    /** Returns the newest lines that pass the filter. */
    public ObservableList<EventLine> shown() {
        return shown;
    }

    public BooleanProperty pausedProperty() {
        return paused;
    }

    /** Returns the text that events must contain. */
    public StringProperty filterProperty() {
        return form.typed(EventFilterForm.Field.TEXT);
    }

    /** Returns the rule of the specification (such as A4) that events must have followed; null matches all events. */
    public ObjectProperty<@Nullable MatrixRow> rowProperty() {
        return form.rowProperty();
    }

    /** Returns the number of matching lines that have arrived since the list was paused. */
    public ReadOnlyLongProperty heldBackProperty() {
        return heldBack.getReadOnlyProperty();
    }

    EventFilterForm form() {
        return form;
    }

    /** Returns a copy of all lines in memory, oldest first, regardless of the filter. */
    public List<EventLine> inMemory() {
        return recent.all();
    }

    RecentEvents recent() {
        return recent;
    }

    /** Returns all lines in memory that pass the filter, oldest first, for export. */
    TableSnapshot captured() {
        List<EventLine> lines = recent.all();
        EventFilter wanted = form.filterProperty().get();
        return () -> EventColumns.LIVE.sheet(RowSource.of(RecentEvents.newest(lines, wanted, Long.MAX_VALUE)));
    }

    /** Adds the events that have arrived since the previous call. */
    public void accept(Frame frame) {
        if (frame.newServer()) {
            clear();
        }
        List<EventLine> fresh = recent.add(frame);
        last.add(fresh);
        if (!fresh.isEmpty() && !isSearching) {
            take(fresh);
        }
        if (!earlier.equals(frame.state().earlier())) {
            earlier = frame.state().earlier();
            if (!earlier.batches().isEmpty()) {
                addEarlier(frame.state());
            }
        }
    }

    private void addEarlier(ConsoleState state) {
        recent.addEarlier(state);
        last.clear();
        if (!paused.get()) {
            search();
        }
    }

    private void take(List<EventLine> fresh) {
        List<EventLine> passing =
                RecentEvents.newest(fresh, form.filterProperty().get(), SHOWN);
        if (paused.get()) {
            heldBack.set(heldBack.get() + passing.size());
        } else if (!passing.isEmpty()) {
            append(passing);
        }
    }

    /**
     * Appends lines and trims the list in large batches, which is cheaper than many small removals and leaves the
     * selection in place.
     */
    private void append(List<EventLine> passing) {
        if (passing.size() >= SHOWN) {
            shown.setAll(passing);
            return;
        }
        shown.addAll(passing);
        if (shown.size() > SHOWN + SHOWN / 4) {
            shown.remove(0, shown.size() - SHOWN);
        }
    }

    private void search() {
        heldBack.set(0);
        isSearching = true;
        int mine = newestSearch.incrementAndGet();
        long asOf = recent.added();
        List<EventLine> lines = recent.all();
        EventFilter wanted = form.filterProperty().get();
        worker.execute(() -> {
            if (mine == newestSearch.get()) {
                List<EventLine> found = RecentEvents.newest(lines, wanted, SHOWN);
                fx.execute(() -> show(mine, found, asOf));
            }
        });
    }

    private void show(int mine, List<EventLine> found, long asOf) {
        if (mine == newestSearch.get()) {
            isSearching = false;
            shown.setAll(found);
            take(recent.newest(recent.added() - asOf));
        }
    }

    /** Removes all events from memory. */
    public void clear() {
        recent.clear();
        last.clear();
        search();
    }

    /**
     * Returns a key's newest events, with the restarts and leader changes between them, newest first. Only the last
     * requested key is cached.
     */
    public List<EventLine> lastOf(Key key) {
        return last.of(key, recent);
    }
}
