package io.ticketing.server.observer;

import io.ticketing.protocol.Key;
import io.ticketing.server.lock.KeyMap;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A copy of the lock table that is updated from a {@link StateFeed}. Use it only on the observers' loop. */
final class Mirror {
    private final Listener listener;
    private KeyMap<KeySnapshot> rows = new KeyMap<>();
    /** Built on first use, so that it does not slow down the first reading of the table. */
    private @Nullable KeysByHolder byHolder;

    private KeyScope scope = KeyScope.NONE;
    private Set<Key> watched = Set.of();
    private int shardsRead;
    private boolean complete;
    private int keysInAll;
    private long changes;

    /** Is called after a key in the mirror was added, removed or changed. */
    interface Listener {
        void changed(Key key, boolean wasThere);
    }

    Mirror(Listener listener) {
        this.listener = listener;
    }

    void apply(RowBatch batch) {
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

    void connectionsClosed(Set<Long> connections) {
        connections.forEach(connection -> holderChanged(byHolder().ofConnection(connection)));
    }

    /**
     * Reports as changed the inherited keys of these {@link OwnerSeries}, which have gained or lost their connection.
     */
    void seriesChanged(Set<Long> series) {
        series.forEach(each -> holderChanged(byHolder().ofSeries(each)));
    }

    /**
     * Reports keys whose holder's connection has closed or been identified. Observers must see this although the table
     * has not changed.
     */
    private void holderChanged(Set<Key> keys) {
        keys.forEach(key -> listener.changed(key, true));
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

    /** Marks the mirror as incomplete. The existing rows stay and continue to be updated. */
    void expectRereading() {
        shardsRead = 0;
        complete = false;
    }

    /** Returns whether the shards that have been read contain all keys of this scope, and also the given keys. */
    boolean covers(KeyScope wanted, Set<Key> keys) {
        return scope.includes(wanted) && (scope.isAll() || watched.containsAll(keys));
    }

    /** Returns whether the whole table has been read once, after which the mirror receives only changes. */
    boolean isComplete() {
        return complete;
    }

    /** Returns the number of shards, counted from shard 0, that have been read and are being kept up to date. */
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
