package io.ticketing.app.console.views.keys;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.kit.WindowClocks;
import io.ticketing.app.operations.columns.KeyColumns;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.Sheet;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.SnapshotProgress;
import io.ticketing.problem.ProblemException;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.property.ReadOnlyIntegerWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleObjectProperty;
import org.jspecify.annotations.Nullable;

/**
 * Holds the key table's rows, filter, order and selection. Rows are updated in place.
 *
 * <p>A worker filters and sorts the rows and returns a new order. That happens soon after rows are added or removed or
 * the filter changes, and once per second while values change. The rows that the user has selected or is looking at
 * keep their positions; see {@link StationaryRows}. Use this class only on the JavaFX thread.
 */
public final class KeysViewModel {
    /**
     * The pseudo column id of the default order: keys with waiters first, then the others, each group sorted by name.
     */
    static final String CONTENDED_FIRST = "";

    private static final long STRUCTURE_EVERY_NANOS = 200_000_000L;
    private static final long RESORT_EVERY_NANOS = 1_000_000_000L;

    /**
     * The minimum pause between two sorts, per row. Each sort visits all rows, so a million rows are sorted every two
     * seconds.
     */
    private static final long PAUSE_NANOS_PER_ROW = 2_000;

    /**
     * The most rows that one batch of changes may touch on the JavaFX thread, which takes a few milliseconds. The
     * worker applies larger batches.
     */
    static final int MAX_ROWS_AT_ONCE = 10_000;

    private final KeyRows rows = new KeyRows(this::isOurToken);
    private final RowOrder rowOrder = new RowOrder();
    private final MarkedRows marked = new MarkedRows();
    private final RowList shown = new RowList();
    private final ReadOnlyIntegerWrapper total = new ReadOnlyIntegerWrapper();
    private final ObjectProperty<@Nullable Key> selectedKey = new SimpleObjectProperty<>();
    private final ObjectProperty<KeyFilter> filter = new SimpleObjectProperty<>(KeyFilter.NONE);
    private final ReadOnlyObjectWrapper<@Nullable KeyScope> scope = new ReadOnlyObjectWrapper<>();
    private final ReadOnlyIntegerWrapper passing = new ReadOnlyIntegerWrapper();
    private final AtomicInteger searches = new AtomicInteger();
    private final StationaryRows stationaryRows;
    private final NameLookup lookup;
    private final WindowClocks clocks;
    private final Executor worker;
    private final Executor fx;
    private String sortColumn = CONTENDED_FIRST;
    private boolean ascending = true;
    private boolean structureChanged;
    private boolean valuesChanged;
    private boolean ordering;
    private boolean isNewColumn;
    private boolean showsPreview;
    private int framesAtWorker;
    private ConsoleState state = ConsoleState.EMPTY;
    /**
     * Whether no row keeps its position in the next order, because the operator chose another order or another server.
     */
    private boolean ordersFromScratch;

    private long orderedNanos;

    /**
     * The operator's own filter, which is suspended while the table shows only the keys that another view asked for.
     */
    private KeyFilter filterBeforeScope = KeyFilter.NONE;

    private boolean selectsFirstOfScope;
    private boolean revealsNewPin;
    private PinnedKeys pins = PinnedKeys.NONE;
    private List<KeyRow> pinnedRows = List.of();

    /** The rows that are shown only because they are pinned. Exports and "select all" leave them out. */
    private List<KeyRow> onlyPinned = List.of();

    private int examinations;
    private long examinedNanos;

    private Runnable revealed = () -> {};
    private volatile Set<Long> ourTokens = Set.of();

    /**
     * Creates an empty model.
     *
     * @param worker filters and sorts the rows, one task at a time
     * @param fx runs tasks on the JavaFX thread
     */
    public KeysViewModel(WindowClocks clocks, NameLookup lookup, Executor worker, Executor fx) {
        this.clocks = clocks;
        this.worker = worker;
        this.fx = fx;
        this.orderedNanos = clocks.paceNanos() - RESORT_EVERY_NANOS;
        this.lookup = lookup;
        this.stationaryRows = new StationaryRows(clocks.pace());
        this.examinedNanos = orderedNanos;
        filter.addListener((_, _, _) -> {
            marked.clear();
            orderFromScratch();
        });
        scope.addListener((_, _, _) -> marked.clear());
        selectedKey.addListener((_, _, key) -> {
            if (key == null) {
                marked.clear();
            }
        });
    }

    /** Returns the rows in display order. */
    public RowList shown() {
        return shown;
    }

    /** Returns the keys that pass the filter, in display order. Writing the result fails until all keys are loaded. */
    Sheet<ReportedKey> sheet(ClockMapping now) {
        Sheet<ReportedKey> sheet = KeyColumns.ALL.sheet(
                passingRows().filter(row -> !row.isGone()).map(KeyRow::state).toList(), now);
        if (isPartial() || (shown.isEmpty() && state.link().isReading())) {
            return new Sheet<>(sheet.fields(), _ -> {
                throw new ProblemException(AppProblem.of("keys.loading"));
            });
        }
        return sheet;
    }

    private Stream<KeyRow> passingRows() {
        return shown.stream().filter(row -> !row.isPinned || !onlyPinned.contains(row));
    }

    /** Returns the keys that stay at the top, whatever the filter and the order, even while nobody holds them. */
    public List<Key> pinnedKeys() {
        return pins.keys();
    }

    public void setPinnedKeys(List<Key> keys) {
        if (!keys.equals(pins.keys())) {
            pins = new PinnedKeys(keys);
            orderFromScratch();
        }
    }

    /** Pins a key and scrolls to the selection, or unpins a key that is pinned. */
    public void togglePin(Key key) {
        List<Key> next = new ArrayList<>(pins.keys());
        if (!next.remove(key)) {
            next.add(key);
            revealsNewPin = true;
        }
        setPinnedKeys(next);
    }

    /** Returns the instant that the table shows. */
    public long nowNanos() {
        return clocks.shownNanos();
    }

    /** Returns the number of keys before filtering, at the time when the displayed rows were computed. */
    public ReadOnlyIntegerProperty totalProperty() {
        return total.getReadOnlyProperty();
    }

    /** Returns the number of keys that passed the filter. */
    ReadOnlyIntegerProperty passingProperty() {
        return passing.getReadOnlyProperty();
    }

    /** Returns whether there are currently no keys at all, regardless of the filter. */
    boolean isEmpty() {
        return framesAtWorker == 0 && rows.all().isEmpty();
    }

    /**
     * Returns the selected key, whose value may be null. A key stays selected when its row is filtered out or removed.
     */
    public ObjectProperty<@Nullable Key> selectedKeyProperty() {
        return selectedKey;
    }

    /** Selects a key and scrolls to it. If the filter would hide the key, the table shows this key alone. */
    public void reveal(Key key) {
        if (isHidden(key)) {
            showOnly(KeyText.escaped(key), key::equals);
        }
        selectsFirstOfScope = false;
        marked.clear();
        selectedKey.set(key);
        revealed.run();
    }

    /**
     * Returns whether the filter hides a key. The filter for disconnected holders needs a scan of all keys, so that
     * filter is assumed to hide every key that is not already shown.
     */
    private boolean isHidden(Key key) {
        if (pins.contains(key)) {
            return false;
        }
        if (filter.get().goneOnly()) {
            return shown.indexOfKey(key) < 0;
        }
        return isNarrowed() && rows.find(key).filter(passes().get()).isEmpty();
    }

    /**
     * Shows only the given keys and selects the first of them. The filter is cleared until {@link #leaveScope} is
     * called.
     *
     * @param title the label of the button above the table that shows all keys again
     * @param keys selects the keys; it is called on a worker thread
     */
    public void showOnly(String title, Predicate<Key> keys) {
        filterBeforeScope = ownFilter();
        selectedKey.set(null);
        selectsFirstOfScope = true;
        scope.set(new KeyScope(title, keys));
        filter.set(KeyFilter.NONE);
        orderFromScratch();
    }

    /** Shows all keys again, with the filter that was set before {@link #showOnly}. */
    public void leaveScope() {
        if (scope.get() != null) {
            selectsFirstOfScope = false;
            scope.set(null);
            filter.set(filterBeforeScope);
            orderFromScratch();
        }
    }

    ReadOnlyObjectProperty<@Nullable KeyScope> scopeProperty() {
        return scope.getReadOnlyProperty();
    }

    /** Returns the filter that the operator has set, even while {@link #showOnly} has suspended it. */
    public KeyFilter ownFilter() {
        return scope.get() == null ? filter.get() : filterBeforeScope;
    }

    private boolean isNarrowed() {
        return scope.get() != null || !filter.get().equals(KeyFilter.NONE);
    }

    /**
     * Captures the current filter and any restriction set by {@link #showOnly}. The worker may call the returned
     * supplier and use its predicate.
     */
    private Supplier<Predicate<KeyRow>> passes() {
        KeyFilter wanted = filter.get();
        KeyScope within = scope.get();
        long now = clocks.shownNanos();
        LiveKeys keys = liveKeys();
        return () -> {
            Predicate<KeyRow> filtered = wanted.at(now, lookup, keys);
            return within == null ? filtered : row -> within.keys().test(row.key()) && filtered.test(row);
        };
    }

    void onReveal(Runnable action) {
        revealed = action;
    }

    /**
     * Searches on the worker for the keys that match a text best, ignoring the filter. Only the newest search is
     * answered.
     */
    public void search(String part, int max, Consumer<KeySearch.Result> answer) {
        int mine = searches.incrementAndGet();
        worker.execute(() -> {
            if (mine == searches.get()) {
                Stream<KeyRow> whileNewest = rows.all().stream().takeWhile(_ -> mine == searches.get());
                KeySearch.Result found = KeySearch.among(whileNewest.map(KeyRow::key), part, max);
                fx.execute(() -> {
                    if (mine == searches.get()) {
                        answer.accept(found);
                    }
                });
            }
        });
    }

    /** Returns a view of the keys for single lookups. Use {@link #examine} for work that reads all keys. */
    public LiveKeys liveKeys() {
        return new LiveKeys(rows, state);
    }

    /**
     * Examines all keys on the worker, ignoring the filter.
     *
     * @param work runs on the worker, and returns a task that handles its result on the JavaFX thread
     */
    public void examine(Function<LiveKeys, Runnable> work) {
        examinations++;
        LiveKeys keys = liveKeys();
        worker.execute(() -> {
            Runnable answer = work.apply(keys);
            fx.execute(() -> {
                examinations--;
                examinedNanos = clocks.paceNanos();
                answer.run();
            });
        });
    }

    /**
     * A throttled {@link #examine} for work that is submitted many times per second. The work is skipped unless enough
     * time has passed since the previous examination. That time grows with the table's size.
     */
    public void examineThrottled(Function<LiveKeys, Runnable> work) {
        long rest = Math.max(STRUCTURE_EVERY_NANOS, total.get() * PAUSE_NANOS_PER_ROW);
        if (examinations == 0 && clocks.paceNanos() - examinedNanos >= rest) {
            examine(work);
        }
    }

    /**
     * Returns the multiple selection. It is cleared when the filter changes, so that it never includes rows that the
     * operator has hidden.
     */
    public MarkedRows marked() {
        return marked;
    }

    /** Selects all rows that pass the filter. It does nothing until all keys are loaded. */
    public void markAll() {
        if (isPartial()) {
            return;
        }
        List<KeyRow> all = onlyPinned.isEmpty() ? shown : passingRows().toList();
        int selected = shown.indexOfKey(selectedKey.get());
        if (!all.isEmpty() && (selected < 0 || onlyPinned.contains(shown.get(selected)))) {
            selectedKey.set(all.getFirst().key());
        }
        marked.set(all);
    }

    /** Returns the key with the most waiters, ignoring the filter. */
    public Optional<Key> busiest() {
        return rows.all().stream()
                .max(Comparator.comparingLong(row -> row.state().waiters()))
                .map(KeyRow::key);
    }

    public ObjectProperty<KeyFilter> filterProperty() {
        return filter;
    }

    /** Returns the row of a key, or empty if the server has no such key. */
    public Optional<KeyRow> row(Key key) {
        return rows.find(key);
    }

    /** Returns the console's state as last received. */
    public ConsoleState state() {
        return state;
    }

    /** Applies the key changes that have arrived since the previous call. */
    public void accept(Frame frame) {
        state = frame.state();
        ourTokens = frame.state().ourTokens();
        int cost = rows.cost(frame);
        if (cost == 0 && !frame.replaceAll()) {
            orderWhenDue(false);
        } else if (framesAtWorker == 0 && cost <= MAX_ROWS_AT_ONCE) {
            applied(rows.apply(frame));
        } else {
            framesAtWorker++;
            worker.execute(() -> {
                boolean cameOrWent = rows.apply(frame);
                fx.execute(() -> {
                    framesAtWorker--;
                    applied(cameOrWent);
                });
            });
        }
        if (isEmpty()) {
            state.nodes().arriving().ifPresent(this::preview);
        }
    }

    private void preview(SnapshotProgress arriving) {
        rows.preview(arriving.firstKeys());
        orderFromScratch();
    }

    /** Returns whether the table shows only the first keys of the server, because the others are not loaded yet. */
    public boolean isPartial() {
        return rows.isPreview() || showsPreview;
    }

    private void applied(boolean cameOrWent) {
        structureChanged |= cameOrWent;
        valuesChanged = true;
        orderWhenDue(false);
    }

    /**
     * Resets the selection, the row positions and any restriction set by {@link #showOnly}, because another server is
     * about to be shown.
     */
    public void leaveServer() {
        selectedKey.set(null);
        leaveScope();
        ordersFromScratch = true;
        structureChanged = true;
    }

    private boolean isOurToken(long token) {
        return ourTokens.contains(token);
    }

    /** Sorts by the column with the given id at once. */
    public void sortBy(String column, boolean isAscending) {
        // The table also calls this method whenever its items change.
        if (column.equals(sortColumn) && isAscending == ascending) {
            return;
        }
        sortColumn = column;
        isNewColumn = true;
        ascending = isAscending;
        orderFromScratch();
    }

    private void orderFromScratch() {
        ordersFromScratch = true;
        orderNow();
    }

    StationaryRows stationaryRows() {
        return stationaryRows;
    }

    /** Sorts the rows again if that is due. */
    public void tick() {
        orderWhenDue(true);
    }

    private void orderWhenDue(boolean isOnScreen) {
        long since = clocks.paceNanos() - orderedNanos;
        // A hidden table is still sorted now and then, because exports and the palette read its order.
        boolean isAwaited = isOnScreen || ordersFromScratch || shown.isEmpty();
        boolean structureDue = structureChanged && since >= (isAwaited ? STRUCTURE_EVERY_NANOS : RESORT_EVERY_NANOS);
        boolean valuesDue = isOnScreen && valuesChanged && since >= RESORT_EVERY_NANOS;
        boolean hasRested = ordersFromScratch || since >= total.get() * PAUSE_NANOS_PER_ROW;
        if ((structureDue || valuesDue) && hasRested) {
            orderNow();
        }
    }

    private void orderNow() {
        if (ordering || framesAtWorker > 0) {
            structureChanged = true;
            return;
        }
        ordering = true;
        structureChanged = false;
        valuesChanged = false;
        orderedNanos = clocks.paceNanos();
        List<KeyRow> changed = rows.takeChanged();
        boolean isPreview = rows.isPreview();
        boolean sortsAll = isNewColumn;
        isNewColumn = false;
        Optional<Supplier<Predicate<KeyRow>>> wanted = isNarrowed() ? Optional.of(passes()) : Optional.empty();
        long now = clocks.shownNanos();
        boolean isAfresh = ordersFromScratch;
        ordersFromScratch = false;
        Comparator<ReportedKey> byColumn = sortColumn.equals(CONTENDED_FIRST)
                ? (one, other) -> Boolean.compare(one.waiters() == 0, other.waiters() == 0)
                : KeyColumns.ALL.get(sortColumn).order(ascending, now);
        List<KeyRow> pinned = pins.rowsIn(rows, !isPreview && (state.link().isLive() || !isEmpty()));
        worker.execute(() -> {
            List<KeyRow> all = rowOrder.update(changed, byColumn, sortsAll);
            Optional<Predicate<KeyRow>> test = wanted.map(Supplier::get);
            List<KeyRow> passed = test.map(rowOrder::passing).orElse(all);
            List<KeyRow> failed = pinned.stream()
                    .filter(row ->
                            row.isGone() || (test.isPresent() && !test.get().test(row)))
                    .toList();
            List<KeyRow> order = rowOrder.pinnedFirst(pinned, passed);
            fx.execute(() -> {
                showsPreview = isPreview;
                total.set(all.size());
                passing.set(passed.size());
                markPinned(pinned, failed);
                ordered(order, isAfresh);
            });
        });
    }

    private void markPinned(List<KeyRow> pinned, List<KeyRow> notPassing) {
        pinnedRows.forEach(row -> row.isPinned = false);
        pinned.forEach(row -> row.isPinned = true);
        pinnedRows = pinned;
        onlyPinned = notPassing;
    }

    private void ordered(List<KeyRow> order, boolean isAfresh) {
        marked.dropGone();
        shown.swap(next -> {
            if (isAfresh) {
                order.forEach(next::add);
            } else {
                stationaryRows.arrange(
                        shown,
                        order,
                        pinnedRows.stream().map(KeyRow::key).toList(),
                        selectedKey.get(),
                        rows::current,
                        next);
            }
        });
        // Rows that were held in place must move once they are no longer held, even on an idle server.
        valuesChanged |= !shown.hasOrder(order);
        ordering = false;
        if (ordersFromScratch) {
            // The filter or the set of keys to show changed while the worker was busy, so this order is already out of
            // date.
            orderNow();
        } else if (selectsFirstOfScope && shown.size() > onlyPinned.size()) {
            selectsFirstOfScope = false;
            selectedKey.set(passingRows().findFirst().orElseThrow().key());
            revealed.run();
        } else if (revealsNewPin) {
            revealsNewPin = false;
            revealed.run();
        }
    }
}
