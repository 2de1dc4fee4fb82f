package io.ticketing.app.ui.keys;

import io.ticketing.observer.ObservedKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.property.ReadOnlyIntegerWrapper;

/**
 * The rows of a selection of several. The table's own selection is not used for them, because it goes by position and would have to be
 * rebuilt for each new order. On the JavaFX thread.
 */
public final class MarkedRows {
    private final ReadOnlyIntegerWrapper count = new ReadOnlyIntegerWrapper();
    private List<KeyRow> rows = new ArrayList<>();

    /** How many rows are marked; 0 while the operator has selected a single row or none. */
    public ReadOnlyIntegerProperty countProperty() {
        return count.getReadOnlyProperty();
    }

    /** The states of the marked keys that still exist. The stream may be read on another thread. */
    public Stream<ObservedKey> states() {
        return new ArrayList<>(rows).stream().filter(row -> !row.isGone()).map(KeyRow::state);
    }

    /** Marks these rows and no others. */
    void set(List<KeyRow> next) {
        rows.forEach(row -> row.isMarked = false);
        rows = new ArrayList<>(next);
        rows.forEach(row -> row.isMarked = true);
        count.set(rows.size());
    }

    void toggle(KeyRow row) {
        row.isMarked = !row.isMarked;
        if (row.isMarked) {
            rows.add(row);
        } else {
            rows.remove(row);
        }
        count.set(rows.size());
    }

    /** The row that was marked last, or empty. */
    Optional<KeyRow> last() {
        return rows.isEmpty() ? Optional.empty() : Optional.of(rows.getLast());
    }

    /** Unmarks the rows whose keys have gone. With fewer than two left, there is no selection of several any more. */
    void dropGone() {
        if (rows.stream().anyMatch(KeyRow::isGone)) {
            List<KeyRow> left = rows.stream().filter(row -> !row.isGone()).toList();
            set(left.size() > 1 ? left : List.of());
        }
    }

    void clear() {
        set(List.of());
    }
}
