package io.ticketing.server.observer;

import io.ticketing.server.loop.ConnectionInfo;
import io.ticketing.server.loop.LockWatcher;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the addresses of client connections, including a bounded number of closed ones, so that events can show
 * which client caused them. The lock table's thread writes this object, and the observer port's thread reads it.
 */
final class ConnectionNames implements LockWatcher {
    private static final int CLOSED_KEPT = 16_384;

    private final Map<Long, ConnectionInfo> known = new ConcurrentHashMap<>();
    private final Set<Long> open = ConcurrentHashMap.newKeySet();
    private final ArrayDeque<Long> closed = new ArrayDeque<>();

    @Override
    public void onConnectionOpened(ConnectionInfo connection, long nowNanos) {
        known.put(connection.number(), connection);
        open.add(connection.number());
    }

    @Override
    public void onConnectionClosed(ConnectionInfo connection, long nowNanos) {
        open.remove(connection.number());
        closed.add(connection.number());
        if (closed.size() > CLOSED_KEPT) {
            known.remove(closed.remove());
        }
    }

    @Nullable
    ConnectionInfo find(long number) {
        return known.get(number);
    }

    boolean isOpen(long number) {
        return open.contains(number);
    }
}
