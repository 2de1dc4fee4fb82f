package io.ticketing.app.operations.platform;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** A map that evicts its eldest entry to stay within a size limit. This class is not thread-safe. */
public final class BoundedMap<K, V> extends LinkedHashMap<K, V> {
    private final int limit;
    private long dropped;

    /**
     * Creates an empty map.
     *
     * @param byAccess true to evict the least recently used entry, false to evict the entry that was inserted first
     */
    public BoundedMap(int limit, boolean byAccess) {
        super(16, 0.75f, byAccess);
        this.limit = limit;
    }

    /** Returns an empty set that evicts its elements as such a map does. */
    public static <E> Set<E> newSet(int limit, boolean byAccess) {
        return Collections.newSetFromMap(new BoundedMap<>(limit, byAccess));
    }

    @Override
    protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
        dropped += size() > limit ? 1 : 0;
        return size() > limit;
    }

    /** Returns the number of entries that have been evicted. */
    public long dropped() {
        return dropped;
    }
}
