package io.ticketing.app.console.views.keys;

import io.ticketing.protocol.Key;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The keys that the operator keeps at the top of the table, in the order in which they were pinned. Instances are
 * immutable, so the worker may read them.
 */
final class PinnedKeys {
    static final PinnedKeys NONE = new PinnedKeys(List.of());

    /** The row that stands for each key while the server does not have it. */
    private final Map<Key, KeyRow> placeholders = new LinkedHashMap<>();

    PinnedKeys(List<Key> keys) {
        keys.forEach(key -> placeholders.put(key, KeyRow.free(key, _ -> false)));
    }

    List<Key> keys() {
        return List.copyOf(placeholders.keySet());
    }

    boolean contains(Key key) {
        return placeholders.containsKey(key);
    }

    /**
     * Returns the rows of the pinned keys.
     *
     * @param areAllKeysKnown whether a key without a row is known to be free; otherwise it is left out
     */
    List<KeyRow> rowsIn(KeyRows rows, boolean areAllKeysKnown) {
        return placeholders.values().stream()
                .map(free -> rows.find(free.key()).orElse(free))
                .filter(row -> areAllKeysKnown || !row.isGone())
                .toList();
    }
}
