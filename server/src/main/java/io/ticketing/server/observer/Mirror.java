package io.ticketing.server.observer;

import io.ticketing.protocol.Key;
import io.ticketing.server.lock.KeyMap;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The table as the observers' loop last heard of it from a {@link StateFeed}. On that loop only. */
final class Mirror {
    private final Listener listener;
    private KeyMap<KeySnapshot> rows = new KeyMap<>();
    /** Made when it is first needed, which spares a first table its cost. */
    private @Nullable KeysByHolder byHolder;

    private KeyScope scope = KeyScope.NONE;
    private Set<Key> watched = Set.of();
    private int shardsRead;
    private boolean complete;
    private int keysInAll;
    private long changes;

    /** Hears of each key that came, went or is to be shown otherwise, when the mirror has it so. */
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

    /** These {@link OwnerSeries} got or lost their connection, and with them what an earlier leader granted them. */
    void seriesChanged(Set<Long> series) {
        series.forEach(each -> holderChanged(byHolder().ofSeries(each)));
    }

    /** A holder whose connection closed or was found is shown so, though nothing changed in the table. */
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

    /** As much of {@link #clear} as can be done without memory. */
    void dropRows() {
        rows.clear();
        byHolder = null;
        expectRereading();
    }

    /** Its rows stay and follow, but there may be others. */
    void expectRereading() {
        shardsRead = 0;
        complete = false;
    }

    /** Whether the shards that have been read have all the keys of this scope, and these. */
    boolean follows(KeyScope wanted, Set<Key> keys) {
        return scope.includes(wanted) && (scope.isAll() || watched.containsAll(keys));
    }

    /** Whether all of the table has been read once; since then it follows. */
    boolean isComplete() {
        return complete;
    }

    /** The shards below this one have been read, and follow. */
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
