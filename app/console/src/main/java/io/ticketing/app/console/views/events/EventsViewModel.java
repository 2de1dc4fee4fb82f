package io.ticketing.app.console.views.events;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.operations.columns.EventColumns;
import io.ticketing.app.operations.columns.events.EventLine;
import io.ticketing.app.operations.output.export.RowSource;
import io.ticketing.app.operations.output.export.TableSnapshot;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.HistoryEvents;
import io.ticketing.app.operations.state.ResumedWaits;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.StringProperty;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the newest events in memory, together with the filter and the switches that all event tables of a window share.
 * It only stores the events; each table has an {@link EventList} that pairs and filters them. Use this class only on the
 * JavaFX thread.
 */
public final class EventsViewModel {
    /** The number of lines that a window keeps. One takes about 300 bytes. */
    public static final int KEPT = 100_000;

    private final Executor worker;
    private final Executor fx;
    private final EventFilterForm form;
    private final ResumedWaits resumedWaits = new ResumedWaits();
    private final RecentEvents recent;
    private final KeyEventCache last = new KeyEventCache();
    private final BooleanProperty paused = new SimpleBooleanProperty();
    private final BooleanProperty raw = new SimpleBooleanProperty();
    private long pausedAt = Long.MAX_VALUE;
    private ConsoleState state = ConsoleState.EMPTY;
    private HistoryEvents earlier = HistoryEvents.NONE;
    private Function<Key, Optional<ObservedHolder>> holders = _ -> Optional.empty();
    private long frames;

    /**
     * Creates a model without events.
     *
     * @param limit the maximum number of lines to keep
     * @param wall the clock that relative times in the filter count back from
     * @param worker searches the events in memory
     * @param fx runs tasks on the JavaFX thread
     */
    public EventsViewModel(int limit, InstantSource wall, NameLookup lookup, Executor worker, Executor fx) {
        this.recent = new RecentEvents(limit);
        this.form = new EventFilterForm(wall, ZoneId.systemDefault(), lookup);
        this.worker = worker;
        this.fx = fx;
        // A new filter searches all events, including those that arrived during the pause.
        form.filterProperty().addListener((_, _, _) -> notePause());
        paused.addListener((_, _, _) -> notePause());
    }

    private void notePause() {
        pausedAt = paused.get() ? recent.added() : Long.MAX_VALUE;
    }

    /** Sets where a key's current holder is looked up. The events cannot tell, because some may have been missed. */
    public void setHolders(Function<Key, Optional<ObservedHolder>> lookup) {
        holders = lookup;
    }

    /** Creates the list for one table, with a row for each raw event or else for each request. */
    EventList newList(boolean isRaw) {
        return new EventList(this, isRaw, worker, fx);
    }

    /** Returns whether there are no events in memory. */
    public boolean isEmpty() {
        return recent.size() == 0;
    }

    /** Returns whether new rows are only counted. The requests that are already listed still get their outcomes. */
    public BooleanProperty pausedProperty() {
        return paused;
    }

    /** Returns the position of the first line that arrived during the pause, or {@link Long#MAX_VALUE} without one. */
    long pausedAt() {
        return pausedAt;
    }

    /** Returns whether the tables show a row for each event, instead of one for each request. */
    BooleanProperty rawProperty() {
        return raw;
    }

    /** Returns the text that events must contain. */
    public StringProperty filterProperty() {
        return form.typed(EventFilterForm.Field.TEXT);
    }

    /** Searches for the same as another window does. */
    public void copySearchOf(EventsViewModel other) {
        form.copy(other.form);
        raw.set(other.raw.get());
    }

    /** Returns the rule of the specification (such as A4) that events must have followed; null matches all events. */
    public ObjectProperty<@Nullable MatrixRow> rowProperty() {
        return form.rowProperty();
    }

    EventFilterForm form() {
        return form;
    }

    EventFilter filter() {
        return form.filterProperty().get();
    }

    /** Returns whether events arrive as they happen, so that a request without an outcome is really still open. */
    boolean isLive() {
        return state.link().isLive();
    }

    /** Returns the instant up to which the events are known, given the current instant. */
    long knownUntilNanos(long nowNanos) {
        return isLive() ? nowNanos : state.facts().asOfNanos();
    }

    RecentEvents recent() {
        return recent;
    }

    /** Returns the times in which matches of the filter may have been missed. */
    EventGaps.Hidden gaps() {
        return recent.gaps().hiding(filter());
    }

    /** Returns all raw events in memory that pass the filter, oldest first, for export. */
    TableSnapshot captured() {
        List<EventLine> lines = recent.all();
        EventFilter wanted = filter();
        return () -> EventColumns.ALL.sheet(
                RowSource.of(lines.stream().filter(wanted).toList()));
    }

    /** Stores the events that have arrived since the previous call. */
    public void accept(Frame frame) {
        state = frame.state();
        frames++;
        if (frame.newServer()) {
            clear();
        }
        recent.add(frame);
        resumedWaits.accept(frame.newServer(), frame.missedEvents(), frame.resumed(), frame.events());
        if (!earlier.equals(state.earlier())) {
            earlier = state.earlier();
            if (!earlier.batches().isEmpty()) {
                recent.addEarlier(state);
            }
        }
    }

    /** Returns how many frames have arrived. Each may have changed the holders, and whether the events are live. */
    long frames() {
        return frames;
    }

    /** Returns whether the row is a grant whose holder is known to have the key now. */
    boolean isStillHeld(EventRow row) {
        return isLive()
                && !row.isMarker()
                && row.outcome() == Outcome.GRANTED
                && row.latest().keys().stream()
                        .flatMap(key -> holders.apply(key).stream())
                        .anyMatch(
                                holder -> holder.fencingToken() == row.latest().fencingToken());
    }

    /** Returns the reason that was given in this console for the force release in the row, or an empty string. */
    String reasonOf(EventRow row) {
        return row.latest().forced()
                ? state.reasonForForcing(row.latest().fencingToken()).orElse("")
                : "";
    }

    ResumedWaits resumedWaits() {
        return resumedWaits;
    }

    /** Returns whether the row's request is waiting, and its client may have waited for longer than is known. */
    boolean isLowerBound(EventRow row) {
        if (row.isMarker() || row.outcome() != Outcome.WAITING) {
            return false;
        }
        ReportedEvent queued = row.latest();
        return state.undated().isLowerBound(queued.keys(), queued.atNanos() - resumedWaits.nanosBefore(queued));
    }

    /** Removes all events from memory. */
    public void clear() {
        recent.clear();
        notePause();
    }

    /**
     * Returns a key's newest events, with the restarts and leader changes between them, newest first. Only the last
     * requested key is cached.
     */
    public List<EventLine> lastOf(Key key) {
        return last.of(key, recent);
    }
}
