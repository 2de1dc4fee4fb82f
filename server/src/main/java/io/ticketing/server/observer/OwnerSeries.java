package io.ticketing.server.observer;

import io.netty.util.collection.LongObjectHashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds the client of a lock that another leader granted. Connections are not replicated, but owners are, and all owners of one
 * client share their upper half (docs/wire.md): its next acquire tells where it is connected now. Keeps one series for each open
 * connection at most. Written on the lock loop, read on the observers' loop.
 */
final class OwnerSeries {
    /** Far more than connect between two ticks. */
    private static final int MOST_CHANGED = 16_384;

    private final Map<Long, Long> connectionOfSeries = new ConcurrentHashMap<>();
    private final LongObjectHashMap<Long> seriesOfConnection = new LongObjectHashMap<>();
    private final Set<Long> changed = ConcurrentHashMap.newKeySet();

    static long of(long owner) {
        return owner >>> Integer.SIZE;
    }

    /** Small owners were chosen by hand, and tell nothing of who uses them. */
    void acquired(long connection, long owner) {
        long series = of(owner);
        if (series != 0
                && !seriesOfConnection.containsKey(connection)
                && connectionOfSeries.putIfAbsent(series, connection) == null) {
            seriesOfConnection.put(connection, Long.valueOf(series));
            noteChange(series);
        }
    }

    void closed(long connection) {
        Long series = seriesOfConnection.remove(connection);
        if (series != null) {
            connectionOfSeries.remove(series);
            noteChange(series);
        }
    }

    private void noteChange(long series) {
        if (changed.size() < MOST_CHANGED) {
            changed.add(series);
        }
    }

    /** An open connection of this owner's client, or 0. */
    long connectionOf(long owner) {
        return connectionOfSeries.getOrDefault(of(owner), 0L);
    }

    /** The series that got or lost their connection since the last call. */
    Set<Long> takeChanged() {
        Set<Long> taken = new HashSet<>(changed);
        changed.removeAll(taken);
        return taken;
    }
}
