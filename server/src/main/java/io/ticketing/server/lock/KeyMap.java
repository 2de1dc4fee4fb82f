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
 * A map of keys in {@value #SHARDS} shards, so that nothing has to go over a million keys at once: it grows shard by shard, and can
 * be read shard by shard while it changes in between. A key is in the same shard of every such map of a process. Not thread-safe.
 */
public final class KeyMap<V> {
    /** Numbered from 0. */
    public static final int SHARDS = 509;

    /** Keys that are numbered in a row stay together, which spares the processor's cache. */
    private static final int IGNORED_LAST_BYTES = 2;

    private final List<Map<Key, V>> shards =
            Stream.<Map<Key, V>>generate(HashMap::new).limit(SHARDS).toList();
    private int size;

    /** The value of this key, or null. */
    public @Nullable V get(Key key) {
        return mapOf(key).get(key);
    }

    /** Returns the value before, or null. */
    public @Nullable V put(Key key, V value) {
        V before = mapOf(key).put(key, value);
        size += before == null ? 1 : 0;
        return before;
    }

    /** Returns the value before, or null. */
    public @Nullable V remove(Key key) {
        V before = mapOf(key).remove(key);
        size -= before == null ? 0 : 1;
        return before;
    }

    /** Needs no memory, and keeps that of the tables. */
    public void clear() {
        for (int shard = 0; shard < SHARDS; shard++) {
            shards.get(shard).clear();
        }
        size = 0;
    }

    /** How many keys there are. */
    public int size() {
        return size;
    }

    /** A copy of the keys of one shard, in no order. */
    public List<Key> keys(int shard) {
        return List.copyOf(shards.get(shard).keySet());
    }

    /** Of one shard, in no order; the map must not change meanwhile. */
    public Stream<V> values(int shard) {
        return shards.get(shard).values().stream();
    }

    /** In no order; the map must not change meanwhile. */
    public Stream<V> values() {
        return shards.stream().flatMap(shard -> shard.values().stream());
    }

    /** In no order; the visitor must not change the map. */
    public void forEach(BiConsumer<Key, V> visitor) {
        shards.forEach(shard -> shard.forEach(visitor));
    }

    /** The shard that this key is in, or would be. */
    public static int shardOf(Key key) {
        return KeyHash.bucketOf(key, IGNORED_LAST_BYTES, SHARDS);
    }

    private Map<Key, V> mapOf(Key key) {
        return shards.get(shardOf(key));
    }
}
