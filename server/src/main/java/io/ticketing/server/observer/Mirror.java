package io.ticketing.server.observer;

import io.ticketing.protocol.Key;
import io.ticketing.server.lock.Held;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The table as the observers' loop last heard of it. On that loop only. */
final class Mirror {
    private final Map<Key, KeySnapshot> rows = new HashMap<>();
    private boolean complete;
    private int keysInAll;
    private long changes;

    void apply(RowBatch batch) {
        batch.changed().forEach(row -> rows.put(row.key(), row));
        batch.gone().forEach(rows::remove);
        complete = !batch.isStale() && (complete || batch.complete());
        keysInAll = batch.keysInAll();
        changes = batch.changes();
    }

    void clear() {
        rows.clear();
        complete = false;
    }

    /** It was not kept up closely, and is not to be shown before it has equalled the table again. */
    void markBehind() {
        complete = false;
    }

    /** Whether it has been equal to the table once; since then it follows. */
    boolean isComplete() {
        return complete;
    }

    @Nullable
    KeySnapshot find(Key key) {
        return rows.get(key);
    }

    Set<Key> keys() {
        return rows.keySet();
    }

    Collection<KeySnapshot> rows() {
        return rows.values();
    }

    int keysInAll() {
        return keysInAll;
    }

    long changes() {
        return changes;
    }

    /** The keys that any of these connections holds, or of these {@link OwnerSeries} by an earlier leader's grant; one pass, however many there are. */
    List<Key> heldBy(Set<Long> connections, Set<Long> series) {
        List<Key> held = new ArrayList<>();
        if (!connections.isEmpty() || !series.isEmpty()) {
            rows.values().stream()
                    .filter(row -> isHeldBy(row, connections, series))
                    .map(KeySnapshot::key)
                    .forEach(held::add);
        }
        return held;
    }

    private static boolean isHeldBy(KeySnapshot row, Set<Long> connections, Set<Long> series) {
        var holder = row.view().holder();
        return holder != null
                && (holder.requester().equals(Held.GONE)
                        ? series.contains(OwnerSeries.of(holder.owner()))
                        : connections.contains(holder.requester().connection()));
    }
}
