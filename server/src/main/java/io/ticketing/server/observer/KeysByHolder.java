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
 * Indexes the keys in the observers' copy of the lock table by their holder's connection. Clients disconnect too often
 * to scan the table each time. This class is not thread-safe.
 */
final class KeysByHolder {
    private static final long NO_CONNECTION = InitialHolder.GONE.connection();

    private final Map<Long, Set<Key>> keys = new HashMap<>();

    /**
     * Updates the index after a key has changed. {@code before} is null for a new key, and {@code after} is null for a
     * removed key.
     */
    void changed(Key key, @Nullable KeySnapshot before, @Nullable KeySnapshot after) {
        long from = connectionOf(before);
        long to = connectionOf(after);
        if (from != NO_CONNECTION && from != to) {
            keys.computeIfPresent(from, (_, held) -> held.remove(key) && held.isEmpty() ? null : held);
        }
        if (to != NO_CONNECTION && to != from) {
            keys.computeIfAbsent(to, _ -> new HashSet<>()).add(key);
        }
    }

    private static long connectionOf(@Nullable KeySnapshot row) {
        HolderView holder = row == null ? null : row.view().holder();
        return holder == null ? NO_CONNECTION : holder.requester().connection();
    }

    Set<Key> ofConnection(long number) {
        return keys.getOrDefault(number, Set.of());
    }
}
