package io.ticketing.server.observer;

import io.ticketing.protocol.Key;
import io.ticketing.server.lock.KeyMap;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A copy of the lock table, or of the keys that observers need, which is updated with batches of changed keys from a
 * {@link StateFeed}. Use it only on the observer port's thread.
 */
final class Mirror {
    private final Listener listener;
    private KeyMap<KeySnapshot> rows = new KeyMap<>();
    /**
     * An index of the keys by holder. It is built on first use, so that it does not slow down the initial copying of
     * the lock table.
     */
    private @Nullable KeysByHolder byHolder;

    private KeyScope scope = KeyScope.NONE;
    private Set<Key> watched = Set.of();
    private int shardsRead;
    private boolean complete;
    private int keysInAll;
    private long changes;

    /** Is called after a key in this copy of the lock table was added, removed or changed. */
    interface Listener {
        void changed(Key key, boolean wasThere);
    }

    Mirror(Listener listener) {
        this.listener = listener;
    }

    void apply(KeyChangeBatch batch) {
        for (int shard : batch.shards()) {
            for (Key key : rows.keys(shard)) {
                if (!batch.rows().containsKey(key)) {
                    remove(key);
                }
            }
        }
        batch.gone().forEach(this::remove);
        batch.rows().forEach(this::put);
        connectionsClosed(batch.closed());
        if (!batch.shards().isEmpty()) {
            shardsRead = Math.max(shardsRead, batch.shards().getLast() + 1);
        }
        scope = batch.scope();
        watched = batch.watched();
        complete |= batch.complete();
        keysInAll = batch.keysInAll();
        changes = batch.changes();
    }

    private void put(Key key, KeySnapshot row) {
        KeySnapshot before = rows.get(key);
        if (!row.equals(before)) {
            rows.put(key, row);
            changed(key, before, row);
        }
    }

    private void remove(Key key) {
        KeySnapshot before = rows.remove(key);
        if (before != null) {
            changed(key, before, null);
        }
    }

    private void changed(Key key, @Nullable KeySnapshot before, @Nullable KeySnapshot after) {
        if (byHolder != null) {
            byHolder.changed(key, before, after);
        }
        listener.changed(key, before != null);
    }

    /** Reports the keys of these connections as changed, because observers must learn that their holders have left. */
    void connectionsClosed(Set<Long> connections) {
        connections.forEach(
                connection -> byHolder().ofConnection(connection).forEach(key -> listener.changed(key, true)));
    }

    private KeysByHolder byHolder() {
        if (byHolder == null) {
            KeysByHolder made = new KeysByHolder();
            rows.forEach((key, row) -> made.changed(key, null, row));
            byHolder = made;
        }
        return byHolder;
    }

    void clear() {
        dropRows();
        rows = new KeyMap<>();
    }

    /** Does the part of {@link #clear} that needs no allocation. */
    void dropRows() {
        rows.clear();
        byHolder = null;
        expectRereading();
    }

    /**
     * Marks this copy of the lock table as incomplete, because the table is about to be read again. The existing keys
     * stay and continue to be updated.
     */
    void expectRereading() {
        shardsRead = 0;
        complete = false;
    }

    /**
     * Returns whether the part of the lock table that has been copied so far omits none of the keys that match
     * {@code wanted}, and none of {@code keys}.
     */
    boolean covers(KeyScope wanted, Set<Key> keys) {
        return scope.includes(wanted) && (scope.isAll() || watched.containsAll(keys));
    }

    /** Returns whether the whole lock table has been read once, after which this copy receives only changes. */
    boolean isComplete() {
        return complete;
    }

    /**
     * Returns how many shards of the lock table, counted from shard 0, have been copied and are being kept up to date.
     */
    int shardsRead() {
        return shardsRead;
    }

    @Nullable
    KeySnapshot find(Key key) {
        return rows.get(key);
    }

    Stream<KeySnapshot> rows() {
        return rows.values();
    }

    Stream<KeySnapshot> rows(int shard) {
        return rows.values(shard);
    }

    int size() {
        return rows.size();
    }

    int keysInAll() {
        return keysInAll;
    }

    long changes() {
        return changes;
    }
}
