package io.ticketing.server.observer;

import io.netty.util.collection.LongObjectHashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds the connection of a client whose lock was granted by another leader. Connections are not replicated, but owner
 * ids are, and all owner ids of one client share their upper 32 bits, called the series (see {@code docs/wire.md}). The
 * client's next acquire therefore reveals its current connection. At most one series is kept for each open connection.
 * The lock table's thread writes this object, and the observer port's thread reads it.
 */
final class OwnerSeries {
    /**
     * Limits the set of clients whose connection has changed. Far fewer clients connect between two calls of
     * {@link #takeChanged}.
     */
    private static final int MAX_CHANGED = 16_384;

    private final Map<Long, Long> connectionOfSeries = new ConcurrentHashMap<>();
    private final LongObjectHashMap<Long> seriesOfConnection = new LongObjectHashMap<>();
    private final Set<Long> changed = ConcurrentHashMap.newKeySet();

    static long of(long owner) {
        return owner >>> Integer.SIZE;
    }

    /**
     * Records that the client with this owner id uses this connection. The upper 32 bits of the id identify the client.
     * If they are 0 the id is ignored, because small ids are chosen by hand and do not identify a client.
     */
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
        if (changed.size() < MAX_CHANGED) {
            changed.add(series);
        }
    }

    /** Returns the number of an open connection of the client that uses this owner id, or 0 if none is known. */
    long connectionOf(long owner) {
        return connectionOfSeries.getOrDefault(of(owner), 0L);
    }

    /**
     * Returns the clients that have gained or lost their connection since the last call, each as the upper 32 bits of
     * its owner ids.
     */
    Set<Long> takeChanged() {
        Set<Long> taken = new HashSet<>(changed);
        changed.removeAll(taken);
        return taken;
    }
}
