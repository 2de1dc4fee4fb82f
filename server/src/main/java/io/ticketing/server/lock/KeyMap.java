package io.ticketing.server.lock;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyHash;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A map from keys to values, split into {@value #SHARDS} shards so that no operation has to visit a million keys at
 * once. Each shard resizes on its own, and callers can read one shard at a time while the map changes in between.
 * Within a process, a key has the same shard in every map. This class is not thread-safe.
 */
public final class KeyMap<V> {
    /** The number of shards, which are numbered from 0. */
    public static final int SHARDS = 509;

    /**
     * The hash ignores a key's last bytes, so that consecutively numbered keys share a shard. That reduces CPU cache
     * misses.
     */
    private static final int IGNORED_LAST_BYTES = 2;

    private final List<Map<Key, V>> shards =
            Stream.<Map<Key, V>>generate(HashMap::new).limit(SHARDS).toList();
    private int size;

    public @Nullable V get(Key key) {
        return mapOf(key).get(key);
    }

    /** Stores the value and returns the previous one, or null. */
    public @Nullable V put(Key key, V value) {
        V before = mapOf(key).put(key, value);
        size += before == null ? 1 : 0;
        return before;
    }

    /** Removes the key and returns its value, or null. */
    public @Nullable V remove(Key key) {
        V before = mapOf(key).remove(key);
        size -= before == null ? 0 : 1;
        return before;
    }

    /** Removes all keys without allocating memory. The hash tables keep their capacity. */
    public void clear() {
        for (int shard = 0; shard < SHARDS; shard++) {
            shards.get(shard).clear();
        }
        size = 0;
    }

    public int size() {
        return size;
    }

    /** Returns an unordered copy of one shard's keys. */
    public List<Key> keys(int shard) {
        return List.copyOf(shards.get(shard).keySet());
    }

    /** Streams one shard's values in no particular order. The map must not change meanwhile. */
    public Stream<V> values(int shard) {
        return shards.get(shard).values().stream();
    }

    /** Streams all values in no particular order. The map must not change meanwhile. */
    public Stream<V> values() {
        return shards.stream().flatMap(shard -> shard.values().stream());
    }

    /** Visits all entries in no particular order. The visitor must not change the map. */
    public void forEach(BiConsumer<Key, V> visitor) {
        shards.forEach(shard -> shard.forEach(visitor));
    }

    public static int shardOf(Key key) {
        return KeyHash.bucketOf(key, IGNORED_LAST_BYTES, SHARDS);
    }

    private Map<Key, V> mapOf(Key key) {
        return shards.get(shardOf(key));
    }
}
