package io.ticketing.app.console.views.patterns;

import io.ticketing.app.console.kit.ItemLists;
import io.ticketing.app.console.kit.LiveRow;
import io.ticketing.app.console.kit.RecentInteraction;
import io.ticketing.app.operations.columns.Columns;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;

/** The filtered and sorted rows of one table. They keep their places while the user interacts with it. Use this class only on the JavaFX thread. */
final class SortedRows<V> {
    /** Stands for the order of a table in which the user has chosen no column. */
    static final String NO_COLUMN = "";

    private final Columns<V> columns;
    private final Function<V, String> name;
    private final Comparator<V> defaultOrder;
    private final ObservableList<LiveRow<V>> shown = FXCollections.observableArrayList();
    private final RecentInteraction interaction = new RecentInteraction();
    private List<V> taken = List.of();
    private List<LiveRow<V>> rows = List.of();
    private Predicate<V> filter = _ -> true;
    private Comparator<V> order;
    private boolean isSorted = true;

    SortedRows(Columns<V> columns, Function<V, String> name, Comparator<V> defaultOrder) {
        this.columns = columns;
        this.name = name;
        this.defaultOrder = defaultOrder;
        this.order = defaultOrder;
    }

    Columns<V> columns() {
        return columns;
    }

    ObservableList<LiveRow<V>> shown() {
        return shown;
    }

    /** Returns whether there are rows, but none passes the filter. */
    boolean isFilteredOut() {
        return shown.isEmpty() && !rows.isEmpty();
    }

    void sortBy(String column, boolean isAscending) {
        order = column.equals(NO_COLUMN) ? defaultOrder : columns.get(column).order(isAscending, 0);
        arrange();
    }

    void filter(Predicate<V> next) {
        filter = next;
        arrange();
    }

    void touch(long paceNanos) {
        interaction.note(paceNanos);
    }

    void take(List<V> values, long paceNanos) {
        if (!values.equals(taken)) {
            taken = values;
            rows = LiveRow.updated(rows, values, name);
            isSorted = false;
        }
        if (!isSorted && (shown.isEmpty() || !interaction.isRecent(paceNanos))) {
            arrange();
        }
    }

    private void arrange() {
        isSorted = true;
        ItemLists.update(
                shown,
                rows.stream()
                        .filter(row -> filter.test(row.value()))
                        .sorted(Comparator.comparing(LiveRow::value, order.thenComparing(name)))
                        .toList());
    }
}
