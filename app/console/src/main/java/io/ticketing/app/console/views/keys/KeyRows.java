package io.ticketing.app.console.views.keys;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongPredicate;

/**
 * Holds a row for each key of the server, and updates the rows in place. Only one thread at a time may write, but any
 * thread may read.
 */
final class KeyRows {
    private volatile Map<Key, KeyRow> leaving = new ConcurrentHashMap<>();
    private final LongPredicate isOurToken;
    private volatile Map<Key, KeyRow> rows = new ConcurrentHashMap<>();

    /** The rows created or changed since the last call of {@link #takeChanged}, without duplicates. */
    private List<KeyRow> changed = new ArrayList<>();

    private volatile boolean isPreview;
    private int round = 1;
    private boolean rowsAddedOrRemoved;

    KeyRows(LongPredicate isOurToken) {
        this.isOurToken = isOurToken;
    }

    /** Returns a live view of all rows. */
    Collection<KeyRow> all() {
        return rows.values();
    }

    Optional<KeyRow> find(Key key) {
        return Optional.ofNullable(rows.get(key));
    }

    /** Returns the row that now represents the given row's key. */
    KeyRow current(KeyRow row) {
        return row.isGone() ? rows.getOrDefault(row.key(), leaving.getOrDefault(row.key(), row)) : row;
    }

    /** Returns the number of rows that applying the frame would touch. */
    int cost(Frame frame) {
        return frame.snapshot().size() + frame.keys().size() + (frame.replaceAll() ? rows.size() : 0);
    }

    /** Returns whether the rows are only the first keys of a snapshot that has not arrived completely. */
    boolean isPreview() {
        return isPreview;
    }

    /** Adds the first keys of a snapshot to the empty rows. The next complete snapshot replaces them. */
    void preview(List<ReportedKey> firstKeys) {
        isPreview = true;
        firstKeys.forEach(this::put);
    }

    /** Applies the frame, and returns whether rows were added or removed. */
    boolean apply(Frame frame) {
        rowsAddedOrRemoved = false;
        List<KeyRow> before = frame.replaceAll() ? List.copyOf(all()) : List.of();
        if (frame.replaceAll() && before.isEmpty()) {
            rows = new ConcurrentHashMap<>(frame.snapshot().size());
        }
        before.forEach(row -> row.isMissing = true);
        frame.snapshot().forEach(this::put);
        frame.keys().forEach((key, state) -> state.ifPresentOrElse(this::put, () -> drop(key)));
        before.stream().filter(row -> row.isMissing).forEach(row -> drop(row.key()));
        if (frame.replaceAll()) {
            isPreview = false;
        }
        return rowsAddedOrRemoved;
    }

    private void put(ReportedKey state) {
        KeyRow row = rows.get(state.key());
        if (row == null) {
            // A key that disappears and reappears between two sorts keeps its row, and so its position.
            KeyRow left = leaving.remove(state.key());
            row = left == null ? new KeyRow(state, isOurToken) : left;
            rows.put(row.key(), row);
            rowsAddedOrRemoved = true;
        }
        row.update(state);
        row.isMissing = false;
        noteChanged(row);
    }

    private void drop(Key key) {
        KeyRow row = rows.remove(key);
        if (row != null) {
            row.drop();
            leaving.put(key, row);
            rowsAddedOrRemoved = true;
            noteChanged(row);
        }
    }

    private void noteChanged(KeyRow row) {
        if (row.changedIn != round) {
            row.changedIn = round;
            changed.add(row);
        }
    }

    /**
     * Returns the rows that were added, changed or removed since the last call. Removed rows are not reused after this
     * call.
     */
    List<KeyRow> takeChanged() {
        List<KeyRow> taken = changed;
        changed = new ArrayList<>();
        leaving = new ConcurrentHashMap<>();
        round++;
        return taken;
    }
}
