package io.ticketing.server.observer;

import io.ticketing.protocol.Key;
import io.ticketing.server.lock.Held;
import io.ticketing.server.lock.KeyMap;
import io.ticketing.server.lock.KeyView;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The table as the observers' loop last heard of it from a {@link StateFeed}. On that loop only. */
final class Mirror {
    private final Listener listener;
    private KeyMap<KeySnapshot> rows = new KeyMap<>();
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
        if (!batch.closed().isEmpty()) {
            holdersChanged(holder -> batch.closed().contains(holder.requester().connection()));
        }
        complete |= batch.complete();
        keysInAll = batch.keysInAll();
        changes = batch.changes();
    }

    private void put(Key key, KeySnapshot row) {
        KeySnapshot before = rows.get(key);
        if (!row.equals(before)) {
            rows.put(key, row);
            listener.changed(key, before != null);
        }
    }

    private void remove(Key key) {
        if (rows.remove(key) != null) {
            listener.changed(key, true);
        }
    }

    /** These {@link OwnerSeries} got or lost their connection, and with them what an earlier leader granted them. */
    void seriesChanged(Set<Long> series) {
        if (!series.isEmpty()) {
            holdersChanged(
                    holder -> holder.requester().equals(Held.GONE) && series.contains(OwnerSeries.of(holder.owner())));
        }
    }

    /** A holder whose connection closed or was found is shown so, though nothing changed in the table. */
    private void holdersChanged(Predicate<KeyView.HolderView> which) {
        rows.forEach((key, row) -> {
            KeyView.HolderView holder = row.view().holder();
            if (holder != null && which.test(holder)) {
                listener.changed(key, true);
            }
        });
    }

    void clear() {
        rows = new KeyMap<>();
        complete = false;
    }

    /** Whether all of the table has been read once; since then it follows. */
    boolean isComplete() {
        return complete;
    }

    @Nullable
    KeySnapshot find(Key key) {
        return rows.get(key);
    }

    Stream<KeySnapshot> rows() {
        return rows.values();
    }

    int keysInAll() {
        return keysInAll;
    }

    long changes() {
        return changes;
    }
}
