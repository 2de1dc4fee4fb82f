package io.ticketing.server.observer;

import io.ticketing.protocol.Key;
import io.ticketing.server.lock.InitialHolder;
import io.ticketing.server.lock.KeyView.HolderView;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Indexes the keys in the observers' copy of the lock table by holder. A holder is identified by its connection to this
 * server or, for a lock that an earlier leader granted, by the upper 32 bits of its owner id (see {@link OwnerSeries}).
 * Clients connect and disconnect too often to scan the table each time. This class is not thread-safe.
 */
final class KeysByHolder {
    private final Map<Origin, Set<Key>> keys = new HashMap<>();

    private record Origin(boolean isSeries, long number) {}

    /**
     * Updates the index after a key has changed. {@code before} is null for a new key, and {@code after} is null for a
     * removed key.
     */
    void changed(Key key, @Nullable KeySnapshot before, @Nullable KeySnapshot after) {
        Origin from = originOf(before);
        Origin to = originOf(after);
        if (from != null && !from.equals(to)) {
            keys.computeIfPresent(from, (_, held) -> held.remove(key) && held.isEmpty() ? null : held);
        }
        if (to != null && !to.equals(from)) {
            keys.computeIfAbsent(to, _ -> new HashSet<>()).add(key);
        }
    }

    private static @Nullable Origin originOf(@Nullable KeySnapshot row) {
        HolderView holder = row == null ? null : row.view().holder();
        if (holder == null) {
            return null;
        }
        return holder.requester().equals(InitialHolder.GONE)
                ? new Origin(true, OwnerSeries.of(holder.owner()))
                : new Origin(false, holder.requester().connection());
    }

    Set<Key> ofConnection(long number) {
        return keys.getOrDefault(new Origin(false, number), Set.of());
    }

    Set<Key> ofSeries(long series) {
        return keys.getOrDefault(new Origin(true, series), Set.of());
    }
}
