package io.ticketing.app.state;

import java.util.LinkedHashMap;
import java.util.Map;

/** A map that drops its eldest entry to stay within a limit. One thread at a time. */
public final class BoundedMap<K, V> extends LinkedHashMap<K, V> {
    private final int limit;
    private long dropped;

    /** @param byAccess whether the eldest is the one that was least recently used, rather than first put */
    public BoundedMap(int limit, boolean byAccess) {
        super(16, 0.75f, byAccess);
        this.limit = limit;
    }

    @Override
    protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
        dropped += size() > limit ? 1 : 0;
        return size() > limit;
    }

    /** How many entries made room for others. */
    public long dropped() {
        return dropped;
    }
}
