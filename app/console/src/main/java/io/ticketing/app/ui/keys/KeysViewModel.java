package io.ticketing.app.ui.keys;

import io.ticketing.app.fx.Frame;
import io.ticketing.app.state.ConsoleState;
import io.ticketing.app.table.KeyColumns;
import io.ticketing.app.ui.kit.WindowClocks;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ObservedKey;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.property.ReadOnlyIntegerWrapper;
import javafx.beans.property.SimpleObjectProperty;
import org.jspecify.annotations.Nullable;

/**
 * The table's rows, filter, order and selection. Rows are updated in place; filtering and sorting run on a worker and come
 * back as a new order: soon after rows came or went or the filter changed, and once a second when the table is sorted by
 * a column that changes, but never while somebody acts on the table. On the JavaFX thread, but for the worker.
 */
public final class KeysViewModel {
    /** The only column whose values do not change while a row stands. */
    static final String BY_KEY = "KEY";

    private static final long STRUCTURE_EVERY_NANOS = 200_000_000L;
    private static final long RESORT_EVERY_NANOS = 1_000_000_000L;
    private static final long HOLD_NANOS = 1_000_000_000L;

    private final Map<Key, KeyRow> rows = new LinkedHashMap<>();
    private final Map<Key, KeyRow> leaving = new LinkedHashMap<>();
    private final RowList shown = new RowList();
    private final ReadOnlyIntegerWrapper total = new ReadOnlyIntegerWrapper();
    private final ObjectProperty<@Nullable Key> selectedKey = new SimpleObjectProperty<>();
    private final ObjectProperty<KeyFilter> filter = new SimpleObjectProperty<>(KeyFilter.NONE);
    private final WindowClocks clocks;
    private final Executor worker;
    private final Executor fx;
    private String sortColumn = BY_KEY;
    private boolean ascending = true;
    private boolean structureChanged;
    private boolean valuesChanged;
    private boolean ordering;
    private boolean pressed;
    private long orderedNanos;
    private long heldUntilNanos;
    private Set<Long> ourTokens = Set.of();

    /**
     * An empty table.
     *
     * @param worker where rows are filtered and sorted
     * @param fx brings the result back to the JavaFX thread
     */
    public KeysViewModel(WindowClocks clocks, Executor worker, Executor fx) {
        this.clocks = clocks;
        this.worker = worker;
        this.fx = fx;
        this.orderedNanos = clocks.paceNanos() - RESORT_EVERY_NANOS;
        this.heldUntilNanos = orderedNanos;
        filter.addListener(_ -> orderNow());
    }

    /** The rows in the order in which they are shown. */
    public RowList shown() {
        return shown;
    }

    /** How many keys there were before the filter, when the rows that are shown were chosen. */
    public ReadOnlyIntegerProperty totalProperty() {
        return total.getReadOnlyProperty();
    }

    /** Whether there is no key by now, whatever the filter. */
    boolean isEmpty() {
        return rows.isEmpty();
    }

    /** The selected key, or null. It stays selected when its row is filtered out or goes. */
    public ObjectProperty<@Nullable Key> selectedKeyProperty() {
        return selectedKey;
    }

    /** What is shown. */
    public ObjectProperty<KeyFilter> filterProperty() {
        return filter;
    }

    /** The row of a key, or empty when the server has none. */
    public Optional<KeyRow> row(Key key) {
        return Optional.ofNullable(rows.get(key));
    }

    /** Takes what happened since the last frame. */
    public void accept(Frame frame) {

        noteOurs(frame.state());
        if (frame.replaceAll()) {
            dropAllBut(frame.keys());
        }
        frame.keys().forEach((key, state) -> apply(key, state));
        orderWhenDue();
    }

    private void noteOurs(ConsoleState state) {
        Set<Long> tokens = state.ourTokens();
        if (!tokens.equals(ourTokens)) {
            ourTokens = tokens;
            rows.values().forEach(this::markOurs);
        }
    }

    private void markOurs(KeyRow row) {
        ObservedHolder holder = row.holder();
        row.setOurs(holder != null && ourTokens.contains(holder.fencingToken()));
    }

    private void dropAllBut(Map<Key, Optional<ObservedKey>> kept) {
        List<Key> all = new ArrayList<>(rows.keySet());
        all.stream().filter(key -> !kept.containsKey(key)).forEach(this::drop);
    }

    private void apply(Key key, Optional<ObservedKey> state) {
        if (state.isEmpty()) {
            drop(key);
            return;
        }
        KeyRow row = rows.get(key);
        if (row == null) {
            row = comeBackOrNew(state.get());
            rows.put(key, row);
            structureChanged = true;
        }
        row.update(state.get());
        markOurs(row);
        valuesChanged = true;
    }

    /** A key that goes and comes between two orders keeps its row, and with it its place. */
    private KeyRow comeBackOrNew(ObservedKey state) {
        KeyRow left = leaving.remove(state.key());
        return left == null ? new KeyRow(state) : left;
    }

    private void drop(Key key) {
        KeyRow row = rows.remove(key);
        if (row != null) {
            row.drop();
            leaving.put(key, row);
            structureChanged = true;
        }
    }

    /** Sorts by the column of this id, at once. */
    public void sortBy(String column, boolean isAscending) {
        sortColumn = column;
        ascending = isAscending;
        orderNow();
    }

    /** The mouse is down on the table, or up again: while it is down, and a second after, nothing is sorted again. */
    public void setPressed(boolean isPressed) {
        pressed = isPressed;
        touch();
    }

    /** Somebody moved in the table: nothing is sorted again for a second. */
    public void touch() {
        heldUntilNanos = clocks.paceNanos() + HOLD_NANOS;
    }

    /** Time passes. */
    public void tick() {
        orderWhenDue();
    }

    private void orderWhenDue() {
        long now = clocks.paceNanos();
        long since = now - orderedNanos;
        boolean structureDue = structureChanged && since >= STRUCTURE_EVERY_NANOS && !pressed;
        boolean valuesDue = valuesChanged && sortColumnMoves() && since >= RESORT_EVERY_NANOS && !isHeld(now);
        if (structureDue || valuesDue) {
            orderNow();
        }
    }

    private boolean sortColumnMoves() {
        return !sortColumn.equals(BY_KEY)
                || filter.get().contendedOnly()
                || filter.get().expiredOnly()
                || filter.get().oursOnly();
    }

    private boolean isHeld(long now) {
        return pressed || now - heldUntilNanos < 0;
    }

    private void orderNow() {
        if (ordering) {
            structureChanged = true;
            return;
        }
        ordering = true;
        structureChanged = false;
        valuesChanged = false;
        orderedNanos = clocks.paceNanos();
        leaving.clear();
        RowFacts[] facts = rows.values().stream().map(RowFacts::of).toArray(RowFacts[]::new);
        KeyFilter wanted = filter.get();
        long now = clocks.shownNanos();
        Comparator<ObservedKey> byColumn = KeyColumns.ALL.get(sortColumn).order(ascending, now);
        worker.execute(() -> {
            KeyRow[] order = order(facts, wanted, byColumn, now);
            fx.execute(() -> ordered(order, facts.length));
        });
    }

    private static KeyRow[] order(RowFacts[] facts, KeyFilter filter, Comparator<ObservedKey> byColumn, long now) {
        RowFacts[] passing = Arrays.stream(facts).filter(filter.at(now)).toArray(RowFacts[]::new);
        Arrays.sort(passing, Comparator.comparing(RowFacts::state, byColumn.thenComparing(ObservedKey::key)));
        return Arrays.stream(passing).map(RowFacts::row).toArray(KeyRow[]::new);
    }

    private void ordered(KeyRow[] order, int all) {
        ordering = false;
        total.set(all);
        shown.swap(order);
    }
}
