package io.ticketing.app.console.views.keys;

import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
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

    private KeySort lastSort = KeySort.USUAL;

    /**
     * What one sort has to do.
     *
     * @param changed the rows that were added, changed or removed since the last sort
     * @param filter empty if all rows pass
     * @param recent the keys that the filter searches besides those of the server, if it is a search
     */
    record Request(
            List<KeyRow> changed,
            KeySort sort,
            Optional<Supplier<Predicate<KeyRow>>> filter,
            Optional<RecentKeys> recent,
            List<KeyRow> pinned,
            boolean isPreview,
            long nowNanos) {}

    OrderedRows order(Request request) {
        Comparator<ReportedKey> byState = request.sort().at(request.nowNanos());
        update(request.changed(), byState, !request.sort().equals(lastSort));
        lastSort = request.sort();

        Optional<Predicate<KeyRow>> filter = request.filter().map(Supplier::get);
        Predicate<KeyRow> passes = filter.orElse(_ -> true);
        List<KeyRow> found = filter.map(this::passing).orElse(sorted);

        Set<Key> steady = request.recent()
                .map(recent -> addFreeKeys(recent, passes, byState, request.nowNanos()))
                .orElse(Set.of());
        List<KeyRow> onlyPinned = request.pinned().stream()
                .filter(row -> row.isGone() || !passes.test(row))
                .toList();
        return new OrderedRows(
                pinnedFirst(request.pinned(), found),
                sorted.size(),
                found.size(),
                request.recent().isPresent(),
                request.pinned(),
                onlyPinned,
                steady,
                request.isPreview());
    }

    /**
     * Adds the free keys that a search finds to {@link #passing}, and returns the keys whose rows must keep still. A busy
     * key is sorted among the held ones. Other free keys come last, where thousands of them hide no held key.
     */
    private Set<Key> addFreeKeys(
            RecentKeys recent, Predicate<KeyRow> passes, Comparator<ReportedKey> byState, long nowNanos) {
        // A key that is found only by its holder is not among these, and leaves the table with that holder.
        Map<Key, KeyRow> free = new HashMap<>();
        Map<Key, ReportedKey> states = new HashMap<>();
        for (KeyRow row : recent.all()) {
            KeyRow bare = KeyRow.free(row.key(), _ -> false);
            if (passes.test(bare)) {
                free.put(row.key(), row);
                states.put(row.key(), bare.state());
            }
        }
        Set<Key> busy = recent.busyAt(nowNanos);
        busy.retainAll(free.keySet());
        passing.forEach(row -> free.remove(row.key()));

        Comparator<KeyRow> order = Comparator.comparing(
                row -> Objects.requireNonNull(free.containsKey(row.key()) ? states.get(row.key()) : row.sortedBy),
                byState);
        List<KeyRow> inOrder = free.values().stream().sorted(order).toList();
        insert(passing, inOrder.stream().filter(row -> busy.contains(row.key())).toArray(KeyRow[]::new), order);
        inOrder.stream().filter(row -> !busy.contains(row.key())).forEachOrdered(passing::add);
        return lastSort.equals(KeySort.USUAL) ? busy : Set.of();
    }

    private void update(List<KeyRow> changed, Comparator<ReportedKey> byState, boolean isNewSort) {
        Comparator<KeyRow> order = Comparator.comparing(row -> Objects.requireNonNull(row.sortedBy), byState);
        changed.forEach(row -> row.sortedBy = null);
        KeyRow[] moved = changed.stream().filter(row -> !row.isGone()).toArray(KeyRow[]::new);
        sorted.removeIf(row -> row.sortedBy == null);
        if (isNewSort) {
            sorted.sort(order);
        }
        for (KeyRow row : moved) {
            row.sortedBy = row.state();
        }
        Arrays.sort(moved, order);
        insert(sorted, moved, order);
    }

    /** Inserts the sorted rows from last to first, so that each existing row is shifted only once. */
    private static void insert(List<KeyRow> into, KeyRow[] moved, Comparator<KeyRow> order) {
        int end = into.size();
        into.addAll(Arrays.asList(moved));
        for (int i = moved.length - 1; i >= 0; i--) {
            int found = Collections.binarySearch(into.subList(0, end), moved[i], order);
            int place = found < 0 ? -found - 1 : found;
            for (; end > place; end--) {
                into.set(end + i, into.get(end - 1));
            }
            into.set(place + i, moved[i]);
        }
    }

    /** Returns the pinned rows, followed by the rows of all other keys. The result is valid until the next call. */
    private List<KeyRow> pinnedFirst(List<KeyRow> pinned, List<KeyRow> rows) {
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
    private List<KeyRow> passing(Predicate<KeyRow> filter) {
        passing.clear();
        sorted.stream().filter(filter).forEachOrdered(passing::add);
        return passing;
    }
}
