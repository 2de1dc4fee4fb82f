package io.ticketing.app.ui.events;

import io.ticketing.app.archive.EventLine;
import io.ticketing.app.export.Rows;
import io.ticketing.app.export.TableSnapshot;
import io.ticketing.app.fx.Frame;
import io.ticketing.app.names.Names;
import io.ticketing.app.settings.Settings.EventLimits;
import io.ticketing.app.state.ConsoleState;
import io.ticketing.app.state.EarlierEvents;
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
 * The newest events in memory that pass the filter, newest last. While paused, what is shown stands still and what comes is
 * counted. A worker looks through all that is in memory; what is new is looked at as it comes. On the JavaFX thread.
 */
public final class EventsViewModel {
    /** So many lines are shown. */
    static final int SHOWN = 2_000;

    private final Executor worker;
    private final Executor fx;
    private final EventFilterForm form;
    private final RecentEvents recent = new RecentEvents(EventLimits.FIRST.events());
    private final LastOfKey last = new LastOfKey();
    private final AtomicInteger newestSearch = new AtomicInteger();
    private final ObservableList<EventLine> shown = FXCollections.observableArrayList();
    private final BooleanProperty paused = new SimpleBooleanProperty();
    private final ReadOnlyLongWrapper heldBack = new ReadOnlyLongWrapper();
    private boolean isSearching;
    private EarlierEvents earlier = EarlierEvents.NONE;

    /**
     * An empty list.
     *
     * @param wall what times that are looked for are counted back from
     * @param worker looks through what is in memory
     * @param fx brings what was found back to the JavaFX thread
     */
    public EventsViewModel(InstantSource wall, Names names, Executor worker, Executor fx) {
        this.form = new EventFilterForm(wall, ZoneId.systemDefault(), names);
        this.worker = worker;
        this.fx = fx;
        form.filterProperty().addListener(_ -> search());
        paused.addListener((_, _, isPaused) -> {
            if (!isPaused) {
                search();
            }
        });
    }

    /** Keeps at most so many lines from now on. */
    public void keep(int events) {
        recent.limit(events);
    }

    /** The newest lines that pass the filter. */
    public ObservableList<EventLine> shown() {
        return shown;
    }

    /** Whether the list stands still. */
    public BooleanProperty pausedProperty() {
        return paused;
    }

    /** Text that events must contain. */
    public StringProperty filterProperty() {
        return form.typed(EventFilterForm.Field.TEXT);
    }

    /** The row whose events alone are shown; null for those of all rows. */
    public ObjectProperty<@Nullable MatrixRow> rowProperty() {
        return form.rowProperty();
    }

    /** How many lines that pass came since the pause began. */
    public ReadOnlyLongProperty heldBackProperty() {
        return heldBack.getReadOnlyProperty();
    }

    /** What is looked for. */
    EventFilterForm form() {
        return form;
    }

    /** A copy of all lines in memory, oldest first, whatever the filter. */
    public List<EventLine> inMemory() {
        return recent.all();
    }

    /** What is in memory. */
    RecentEvents recent() {
        return recent;
    }

    /** All lines in memory that pass the filter, oldest first, to be exported. */
    TableSnapshot captured() {
        List<EventLine> lines = recent.all();
        EventFilter wanted = form.filterProperty().get();
        return () -> EventColumns.LIVE.sheet(Rows.of(RecentEvents.newest(lines, wanted, Long.MAX_VALUE)));
    }

    /** Takes what happened since the last frame. */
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

    /** Few removals of many lines cost less than many of few, and leave the selection where it is. */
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

    /** Empties the list. */
    public void clear() {
        recent.clear();
        last.clear();
        search();
    }

    /** The newest events of a key, with the restarts and new leaders among them; newest first, and for one key at a time. */
    public List<EventLine> lastOf(Key key) {
        return last.of(key, recent);
    }
}
