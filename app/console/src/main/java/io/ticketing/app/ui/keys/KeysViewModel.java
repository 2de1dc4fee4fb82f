package io.ticketing.app.ui.keys;

import io.ticketing.app.fx.Frame;
import io.ticketing.app.names.Names;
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
import java.util.function.Predicate;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.property.ReadOnlyIntegerWrapper;
import javafx.beans.property.SimpleObjectProperty;
import org.jspecify.annotations.Nullable;

/**
 * The table's rows, filter, order and selection. Rows are updated in place; filtering and sorting run on a worker and come
 * back as a new order: soon after rows came or went or the filter changed, and once a second while values change, around
 * the {@link SteadyRows}. On the JavaFX thread, but for the worker.
 */
public final class KeysViewModel {
    /** In place of a column: keys with waiters, then the others, each by name. */
    static final String CONTENDED_FIRST = "";

    private static final long STRUCTURE_EVERY_NANOS = 200_000_000L;
    private static final long RESORT_EVERY_NANOS = 1_000_000_000L;

    private final Map<Key, KeyRow> rows = new LinkedHashMap<>();
    private final Map<Key, KeyRow> leaving = new LinkedHashMap<>();
    private final RowList shown = new RowList();
    private final ReadOnlyIntegerWrapper total = new ReadOnlyIntegerWrapper();
    private final ObjectProperty<@Nullable Key> selectedKey = new SimpleObjectProperty<>();
    private final ObjectProperty<KeyFilter> filter = new SimpleObjectProperty<>(KeyFilter.NONE);
    private final ReadOnlyIntegerWrapper passing = new ReadOnlyIntegerWrapper();
    private final SteadyRows steady;
    private final Names names;
    private final WindowClocks clocks;
    private final Executor worker;
    private final Executor fx;
    private String sortColumn = CONTENDED_FIRST;
    private boolean ascending = true;
    private boolean structureChanged;
    private boolean valuesChanged;
    private boolean ordering;
    /** The operator asked for another order, or another server is shown: no row stays. */
    private boolean startsAfresh;

    private long orderedNanos;

    private Runnable revealed = () -> {};
    private Set<Long> ourTokens = Set.of();

    /**
     * An empty table.
     *
     * @param worker where rows are filtered and sorted
     * @param fx brings the result back to the JavaFX thread
     */
    public KeysViewModel(WindowClocks clocks, Names names, Executor worker, Executor fx) {
        this.clocks = clocks;
        this.worker = worker;
        this.fx = fx;
        this.orderedNanos = clocks.paceNanos() - RESORT_EVERY_NANOS;
        this.names = names;
        this.steady = new SteadyRows(clocks.pace());
        filter.addListener((_, _, _) -> orderAfresh());
    }

    /** The rows in the order in which they are shown. */
    public RowList shown() {
        return shown;
    }

    /** How many keys there were before the filter, when the rows that are shown were chosen. */
    public ReadOnlyIntegerProperty totalProperty() {
        return total.getReadOnlyProperty();
    }

    /** How many of them passed the filter. */
    ReadOnlyIntegerProperty passingProperty() {
        return passing.getReadOnlyProperty();
    }

    /** Whether there is no key by now, whatever the filter. */
    boolean isEmpty() {
        return rows.isEmpty();
    }

    /** The selected key, or null. It stays selected when its row is filtered out or goes. */
    public ObjectProperty<@Nullable Key> selectedKeyProperty() {
        return selectedKey;
    }

    /** Selects a key from elsewhere: the table scrolls to it and takes the keyboard. */
    public void reveal(Key key) {
        selectedKey.set(key);
        revealed.run();
    }

    void onReveal(Runnable action) {
        revealed = action;
    }

    /** The key with the most waiters, whatever the filter. */
    public Optional<Key> busiest() {
        return rows.values().stream()
                .max(Comparator.comparingLong(row -> row.state().waiters()))
                .map(KeyRow::key);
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
        orderWhenDue(false);
    }

    /** Another server is shown: nothing is selected, and no row stays. */
    public void leaveServer() {
        selectedKey.set(null);
        startsAfresh = true;
        structureChanged = true;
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
        // A table also asks whenever its items change.
        if (column.equals(sortColumn) && isAscending == ascending) {
            return;
        }
        sortColumn = column;
        ascending = isAscending;
        orderAfresh();
    }

    private void orderAfresh() {
        startsAfresh = true;
        orderNow();
    }

    SteadyRows steady() {
        return steady;
    }

    /** Time passes. */
    public void tick() {
        orderWhenDue(true);
    }

    private void orderWhenDue(boolean isOnScreen) {
        long since = clocks.paceNanos() - orderedNanos;
        boolean structureDue = structureChanged && since >= STRUCTURE_EVERY_NANOS;
        boolean valuesDue = isOnScreen && valuesChanged && since >= RESORT_EVERY_NANOS;
        if (structureDue || valuesDue) {
            orderNow();
        }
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
        boolean isAfresh = startsAfresh;
        startsAfresh = false;
        Comparator<ObservedKey> byColumn = sortColumn.equals(CONTENDED_FIRST)
                ? Comparator.comparing(key -> key.waiters() == 0)
                : KeyColumns.ALL.get(sortColumn).order(ascending, now);
        worker.execute(() -> {
            KeyRow[] order = order(facts, wanted.at(now, names), byColumn);
            fx.execute(() -> ordered(order, facts.length, isAfresh));
        });
    }

    private static KeyRow[] order(RowFacts[] facts, Predicate<RowFacts> filter, Comparator<ObservedKey> byColumn) {
        RowFacts[] passing = Arrays.stream(facts).filter(filter).toArray(RowFacts[]::new);
        Arrays.sort(passing, Comparator.comparing(RowFacts::state, byColumn.thenComparing(ObservedKey::key)));
        return Arrays.stream(passing).map(RowFacts::row).toArray(KeyRow[]::new);
    }

    private void ordered(KeyRow[] order, int all, boolean isAfresh) {
        ordering = false;
        total.set(all);
        passing.set(order.length);
        KeyRow[] next = isAfresh
                ? order
                : steady.arrange(shown, order, selectedKey.get(), row -> rows.getOrDefault(row.key(), row));
        // Rows that are out of their places go there once they are let go, also on a quiet server.
        valuesChanged |= !Arrays.equals(next, order);
        shown.swap(next);
    }
}
