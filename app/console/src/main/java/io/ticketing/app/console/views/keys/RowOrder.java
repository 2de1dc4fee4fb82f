package io.ticketing.app.console.views.keys;

import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Keeps all rows sorted. While the sort column stays the same, only changed rows are sorted again. The lists are
 * reused, because discarded arrays of a million rows stay on the heap for a long time. Only one thread at a time may
 * use this class.
 */
final class RowOrder {
    private final List<KeyRow> sorted = new ArrayList<>();
    private final List<KeyRow> passing = new ArrayList<>();
    private final List<KeyRow> pinnedFirst = new ArrayList<>();

    /**
     * Returns the order after the given rows were added, changed or removed. Ties are broken by key. The result is
     * valid until the next call.
     *
     * @param isNewColumn whether {@code byColumn} orders differently than in the last call
     */
    List<KeyRow> update(List<KeyRow> changed, Comparator<ReportedKey> byColumn, boolean isNewColumn) {
        Comparator<KeyRow> order = (one, other) -> {
            ReportedKey first = Objects.requireNonNull(one.sortedBy);
            ReportedKey second = Objects.requireNonNull(other.sortedBy);
            int result = byColumn.compare(first, second);
            return result != 0 ? result : first.key().compareTo(second.key());
        };

        changed.forEach(row -> row.sortedBy = null);
        KeyRow[] moved = changed.stream().filter(row -> !row.isGone()).toArray(KeyRow[]::new);
        sorted.removeIf(row -> row.sortedBy == null);
        if (isNewColumn) {
            sorted.sort(order);
        }
        for (KeyRow row : moved) {
            row.sortedBy = row.state();
        }
        Arrays.sort(moved, order);
        insert(moved, order);
        return sorted;
    }

    /** Inserts the sorted rows from last to first, so that each existing row is shifted only once. */
    private void insert(KeyRow[] moved, Comparator<KeyRow> order) {
        int end = sorted.size();
        sorted.addAll(Arrays.asList(moved));
        for (int i = moved.length - 1; i >= 0; i--) {
            int found = Collections.binarySearch(sorted.subList(0, end), moved[i], order);
            int place = found < 0 ? -found - 1 : found;
            for (; end > place; end--) {
                sorted.set(end + i, sorted.get(end - 1));
            }
            sorted.set(place + i, moved[i]);
        }
    }

    /** Returns the pinned rows, followed by the rows of all other keys. The result is valid until the next call. */
    List<KeyRow> pinnedFirst(List<KeyRow> pinned, List<KeyRow> rows) {
        pinnedFirst.clear();
        if (pinned.isEmpty()) {
            return rows;
        }
        Set<Key> keys = pinned.stream().map(KeyRow::key).collect(Collectors.toSet());
        pinnedFirst.addAll(pinned);
        rows.stream().filter(row -> !keys.contains(row.key())).forEachOrdered(pinnedFirst::add);
        return pinnedFirst;
    }

    /** Returns the rows that pass the filter, in order. The result is valid until the next call. */
    List<KeyRow> passing(Predicate<KeyRow> filter) {
        passing.clear();
        sorted.stream().filter(filter).forEachOrdered(passing::add);
        return passing;
    }
}
