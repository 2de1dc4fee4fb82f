package io.ticketing.app.console.views.keys;

import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Remembers the keys that were used recently, because the server knows a key only while it is held or wanted. Keys that
 * were used once are kept apart, so that a flood of them cannot displace a key that is used again and again.
 *
 * <p>Times are from the window's monotonic clock. This class is thread-safe.
 */
final class RecentKeys {
    /** So many keys that were used once are remembered, and as many that were used repeatedly. */
    static final int LIMIT = 5_000;

    /** A key that was used repeatedly is no longer busy after a pause of this length. */
    private static final long BUSY_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Map<Key, KeyRow> once = new BoundedMap<>(LIMIT, false);
    private final Map<Key, Use> repeated = new BoundedMap<>(LIMIT, false);

    /** The keys among {@link #once} whose use was seen, and not only their end. */
    private final Set<Key> counted = BoundedMap.newSet(LIMIT, false);

    private record Use(KeyRow row, long atNanos) {}

    /** Counts one use of a key. */
    synchronized void used(KeyRow row, long atNanos) {
        Use before = repeated.remove(row.key());
        if (before != null || counted.remove(row.key())) {
            once.remove(row.key());
            repeated.put(row.key(), new Use(row, before == null ? atNanos : Math.max(atNanos, before.atNanos())));
        } else {
            counted.add(row.key());
            remember(row);
        }
    }

    /** Remembers a key without counting a use, for example at the end of a long hold. */
    synchronized void remember(KeyRow row) {
        if (repeated.computeIfPresent(row.key(), (_, use) -> new Use(row, use.atNanos())) == null) {
            once.remove(row.key());
            once.put(row.key(), row);
        }
    }

    synchronized Optional<KeyRow> find(Key key) {
        Use use = repeated.get(key);
        return Optional.ofNullable(use == null ? once.get(key) : use.row());
    }

    /** Returns the rows of all remembered keys, whether or not the server has them now. */
    synchronized List<KeyRow> all() {
        return Stream.concat(repeated.values().stream().map(Use::row), once.values().stream())
                .toList();
    }

    /** Returns the keys that are being used again and again. */
    synchronized Set<Key> busyAt(long nowNanos) {
        return repeated.values().stream()
                .filter(use -> nowNanos - use.atNanos() < BUSY_NANOS)
                .map(use -> use.row().key())
                .collect(Collectors.toSet());
    }

    synchronized void clear() {
        once.clear();
        repeated.clear();
        counted.clear();
    }
}
