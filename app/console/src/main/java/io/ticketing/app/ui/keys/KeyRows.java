package io.ticketing.app.ui.keys;

import io.ticketing.app.fx.Frame;
import io.ticketing.observer.ObservedKey;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongPredicate;

/** A row for each key of the server, updated in place. Changed by one thread at a time, read by any. */
final class KeyRows {
    private volatile Map<Key, KeyRow> leaving = new ConcurrentHashMap<>();
    private final LongPredicate isOurToken;
    private volatile Map<Key, KeyRow> rows = new ConcurrentHashMap<>();

    /** Made or changed since {@link #takeChanged}, each once. */
    private List<KeyRow> changed = new ArrayList<>();

    private int round = 1;
    private boolean cameOrWent;

    KeyRows(LongPredicate isOurToken) {
        this.isOurToken = isOurToken;
    }

    /** A view. */
    Collection<KeyRow> all() {
        return rows.values();
    }

    Optional<KeyRow> find(Key key) {
        return Optional.ofNullable(rows.get(key));
    }

    /** The row that stands for this one's key by now. */
    KeyRow current(KeyRow row) {
        return row.isGone() ? rows.getOrDefault(row.key(), leaving.getOrDefault(row.key(), row)) : row;
    }

    /** How many rows it takes to apply this frame. */
    int cost(Frame frame) {
        return frame.snapshot().size() + frame.keys().size() + (frame.replaceAll() ? rows.size() : 0);
    }

    /** Returns whether rows came or went. */
    boolean apply(Frame frame) {
        cameOrWent = false;
        List<KeyRow> before = frame.replaceAll() ? List.copyOf(all()) : List.of();
        if (frame.replaceAll() && before.isEmpty()) {
            rows = new ConcurrentHashMap<>(frame.snapshot().size());
        }
        before.forEach(row -> row.isMissing = true);
        frame.snapshot().forEach(this::put);
        frame.keys().forEach((key, state) -> state.ifPresentOrElse(this::put, () -> drop(key)));
        before.stream().filter(row -> row.isMissing).forEach(row -> drop(row.key()));
        return cameOrWent;
    }

    private void put(ObservedKey state) {
        KeyRow row = rows.get(state.key());
        if (row == null) {
            // A key that goes and comes between two orders keeps its row, and with it its place.
            KeyRow left = leaving.remove(state.key());
            row = left == null ? new KeyRow(state, isOurToken) : left;
            rows.put(row.key(), row);
            cameOrWent = true;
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
            cameOrWent = true;
            noteChanged(row);
        }
    }

    private void noteChanged(KeyRow row) {
        if (row.changedIn != round) {
            row.changedIn = round;
            changed.add(row);
        }
    }

    /** The rows that came, changed or went since the last call. Those that went do not come back from now on. */
    List<KeyRow> takeChanged() {
        List<KeyRow> taken = changed;
        changed = new ArrayList<>();
        leaving = new ConcurrentHashMap<>();
        round++;
        return taken;
    }
}
