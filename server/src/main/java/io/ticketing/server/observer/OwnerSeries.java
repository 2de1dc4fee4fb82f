package io.ticketing.server.observer;

import io.netty.util.collection.LongObjectHashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds the connection of a client whose lock was granted by another leader. Connections are not replicated, but owners
 * are, and all owners of one client share their upper 32 bits, called the series (see {@code docs/wire.md}). The
 * client's next acquire therefore reveals its current connection. At most one series is kept for each open connection.
 * The lock loop writes this object, and the observers' loop reads it.
 */
final class OwnerSeries {
    /** Far more than the number of clients that connect between two ticks. */
    private static final int MAX_CHANGED = 16_384;

    private final Map<Long, Long> connectionOfSeries = new ConcurrentHashMap<>();
    private final LongObjectHashMap<Long> seriesOfConnection = new LongObjectHashMap<>();
    private final Set<Long> changed = ConcurrentHashMap.newKeySet();

    static long of(long owner) {
        return owner >>> Integer.SIZE;
    }

    /**
     * Links the owner's series to this connection. Series 0 is ignored, because small owners are chosen by hand and do
     * not identify a client.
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

    /** Returns an open connection of this owner's client, or 0 if none is known. */
    long connectionOf(long owner) {
        return connectionOfSeries.getOrDefault(of(owner), 0L);
    }

    /** Returns the series that have gained or lost their connection since the last call. */
    Set<Long> takeChanged() {
        Set<Long> taken = new HashSet<>(changed);
        changed.removeAll(taken);
        return taken;
    }
}
