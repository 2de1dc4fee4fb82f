package io.ticketing.app.console.views.events;

import io.ticketing.app.operations.columns.events.EventLine;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.ExplainedReleases;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javafx.beans.property.ReadOnlyLongProperty;
import javafx.beans.property.ReadOnlyLongWrapper;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;

/**
 * The newest rows in memory that pass the filter, newest last. The list does no work until {@link #update} is called,
 * so it costs nothing while its table is hidden. It then catches up with a few new events itself, and leaves a long
 * backlog or a new filter to a worker. Use this class only on the JavaFX thread.
 */
final class EventList {
    /** The number of rows that the list shows. */
    static final int SHOWN = 2_000;

    /** While the user points at the list or has selected a row, the list grows to this size and then stands still. */
    static final int MAX_WHILE_IN_USE = 3 * SHOWN;

    /** The JavaFX thread processes at most this many lines in one update. */
    static final int MAX_STEP = 20_000;

    private static final long NEVER = Long.MAX_VALUE;
    private static final Comparator<EventRow> BY_POSITION = Comparator.comparingLong(EventRow::position);

    private final EventsViewModel model;
    private final RecentEvents recent;
    private final NameLookup names;
    private final boolean isRaw;
    private final Executor worker;
    private final Executor fx;
    private final ObservableList<EventRow> rows = FXCollections.observableArrayList();
    private final ReadOnlyLongWrapper heldBack = new ReadOnlyLongWrapper();
    private final AtomicInteger newestSearch = new AtomicInteger();
    private RequestPairing pairing = new RequestPairing();
    private EventFilter filter;
    private ExplainedReleases releases = ExplainedReleases.NONE;
    private int generation = -1;
    private boolean isSearching;

    /** The position of the first line that the list has not processed. */
    private long next;

    /** Rows before this position are too old for the list. */
    private long oldest;

    /** The position at which the list stopped taking rows, and began to count them. */
    private long stoppedAt = NEVER;

    private long checkedSecond;

    /** The rows that passed the filter, and the number of those that came after the list had stopped. */
    private record Matches(List<EventRow> rows, long heldBack) {}

    /**
     * Creates an empty list.
     *
     * @param isRaw whether each event gets a row, instead of each request
     */
    EventList(EventsViewModel model, boolean isRaw, Executor worker, Executor fx) {
        this.model = model;
        this.recent = model.recent();
        this.filter = model.filter();
        this.names = filter.lookup();
        this.isRaw = isRaw;
        this.worker = worker;
        this.fx = fx;
    }

    ObservableList<EventRow> rows() {
        return rows;
    }

    /** Returns the number of matching rows that have arrived since the list stopped. */
    ReadOnlyLongProperty heldBackProperty() {
        return heldBack.getReadOnlyProperty();
    }

    /**
     * Takes in the lines that have arrived since the previous call, and returns whether the text of an earlier row may
     * have changed.
     *
     * @param isInUse whether the user points at the list or has selected a row, so that no row may move
     */
    boolean update(long nowNanos, boolean isInUse) {
        if (generation != recent.generation()) {
            generation = recent.generation();
            rows.clear();
            search();
        } else if (!filter.equals(model.filter())
                || (!isSearching && !isInUse && (isFarBehind() || hasNewExplanations()))) {
            search();
        }
        if (isSearching) {
            return false;
        }
        catchUp(isInUse);
        long second = TimeUnit.NANOSECONDS.toSeconds(nowNanos);
        boolean hasWaitsToCount = second != checkedSecond && pairing.hasOpen();
        checkedSecond = second;
        if (hasWaitsToCount && model.isLive() && next == recent.added()) {
            pairing.doubtOverdue(nowNanos);
        }
        List<EventRow> changed = pairing.takeChanged();
        changed.forEach(row -> filterAgain(row, isInUse));
        return hasWaitsToCount || !changed.isEmpty();
    }

    /** An explanation changes the outcome of an earlier row, and so whether that passes the filter. */
    private boolean hasNewExplanations() {
        return !releases.equals(names.releases());
    }

    private boolean isFarBehind() {
        long backlog = recent.added() - next;
        return model.pausedAt() > stoppedAt || (model.pausedAt() > next && backlog > Math.min(MAX_STEP, recent.size()));
    }

    private void catchUp(boolean isInUse) {
        if (next < recent.firstPosition()) {
            pairing.missedEvents();
            stopAt(next);
            next = recent.firstPosition();
        }
        List<EventLine> lines = recent.from(next, MAX_STEP);
        if (lines.isEmpty()) {
            return;
        }
        if (isInUse && rows.size() + lines.size() > MAX_WHILE_IN_USE) {
            stopAt(next);
        }
        List<EventRow> added = rowsOf(lines, next, pairing);
        next += lines.size();
        if (model.pausedAt() < next) {
            stopAt(model.pausedAt());
        }
        Matches found = matches(added, filter, stoppedAt, isInUse ? MAX_WHILE_IN_USE : SHOWN);
        heldBack.set(heldBack.get() + found.heldBack());
        append(found.rows(), isInUse);
    }

    private void stopAt(long position) {
        stoppedAt = Math.min(stoppedAt, position);
    }

    private List<EventRow> rowsOf(List<EventLine> lines, long firstPosition, RequestPairing joining) {
        List<EventRow> made = isRaw ? EventRow.oneEach(lines, firstPosition) : joining.add(lines, firstPosition);
        made.forEach(row -> row.setNames(names));
        return made;
    }

    /** Returns the newest rows before the position {@code end} that pass, and counts the later ones that pass. */
    private Matches matches(List<EventRow> all, EventFilter wanted, long end, int max) {
        List<EventRow> found = new ArrayList<>();
        long later = 0;
        for (int index = all.size() - 1; index >= 0 && found.size() < max; index--) {
            EventRow row = all.get(index);
            row.setPassesFilter(wanted.lists(row, isRaw));
            if (row.passesFilter() && row.position() >= end) {
                later++;
            } else if (row.passesFilter()) {
                found.add(row);
            }
        }
        return new Matches(found.reversed(), later);
    }

    /** Appends rows, and trims the list in large batches, which is cheaper than many small removals. */
    private void append(List<EventRow> fresh, boolean isInUse) {
        if (fresh.size() >= SHOWN && !isInUse) {
            replaceRows(fresh);
        } else if (!fresh.isEmpty()) {
            rows.addAll(fresh);
            if (!isInUse && rows.size() > SHOWN + SHOWN / 4) {
                rows.remove(0, rows.size() - SHOWN);
                oldest = rows.getFirst().position();
            }
        }
    }

    private void replaceRows(List<EventRow> newest) {
        rows.setAll(newest);
        oldest = newest.size() < SHOWN ? Long.MIN_VALUE : newest.getFirst().position();
    }

    /** Inserts or removes a row whose outcome has changed, because the filter may depend on the outcome. */
    private void filterAgain(EventRow row, boolean isInUse) {
        if (row.position() < oldest || row.passesFilter() == filter.passes(row)) {
            return;
        }
        row.setPassesFilter(!row.passesFilter());
        int index = Collections.binarySearch(rows, row, BY_POSITION);
        if (isInUse || stoppedAt != NEVER || model.pausedProperty().get()) {
            stopAt(Math.min(next, model.pausedAt()));
            if (index < 0) {
                heldBack.set(heldBack.get() + (row.passesFilter() ? 1 : -1));
            }
        } else if (index >= 0) {
            rows.remove(index);
        } else {
            rows.add(-index - 1, row);
            if (rows.size() > SHOWN + SHOWN / 4) {
                rows.removeFirst();
                oldest = rows.getFirst().position();
            }
        }
    }

    private void search() {
        isSearching = true;
        filter = model.filter();
        releases = names.releases();
        int mine = newestSearch.incrementAndGet();
        EventFilter wanted = filter;
        List<EventLine> lines = recent.all();
        long first = recent.firstPosition();
        long end = model.pausedAt();
        worker.execute(() -> {
            if (mine == newestSearch.get()) {
                RequestPairing joining = new RequestPairing();
                Matches found = matches(rowsOf(lines, first, joining), wanted, end, SHOWN);
                fx.execute(() -> {
                    if (mine == newestSearch.get()) {
                        show(found, joining, first + lines.size(), end);
                    }
                });
            }
        });
    }

    private void show(Matches found, RequestPairing joining, long nextPosition, long end) {
        isSearching = false;
        pairing = joining;
        next = nextPosition;
        stoppedAt = end < next ? end : NEVER;
        heldBack.set(found.heldBack());
        replaceRows(found.rows());
    }
}
