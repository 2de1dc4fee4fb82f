package io.ticketing.server.observer;

import io.ticketing.protocol.WireVersion;
import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.LockState;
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
    private final OwnerSeries series = new OwnerSeries();
    /**
     * Whether the lock table may contain locks that an earlier leader or server process granted. If it cannot, no
     * holder needs to be matched to a new connection, and acquires are not inspected.
     */
    private boolean inheritsHolders;

    /**
     * Records whether the lock table already contains keys. A single server loads its locks from disk before this
     * watcher is registered, so the watcher is not notified of those locks.
     */
    void beginWith(LockState state) {
        inheritsHolders = state.keyCount() > 0;
    }

    @Override
    public void onStateReplaced(LockState after, long nowNanos) {
        inheritsHolders = true;
    }

    @Override
    public void onCommand(Command command, long nowNanos) {
        if (inheritsHolders
                && command instanceof Command.Acquire acquire
                && choosesOwners(acquire.requester().connection())) {
            series.acquired(acquire.requester().connection(), acquire.owner());
        }
    }

    /**
     * Returns whether this connection is open and uses wire protocol 0.3, where the client chooses its owner ids. On
     * wire 0.4 an owner id belongs to one connection, so it cannot identify the client's next connection.
     */
    private boolean choosesOwners(long number) {
        ConnectionInfo connection = find(number);
        return connection != null && connection.wire() == WireVersion.V0_3 && isOpen(number);
    }

    OwnerSeries series() {
        return series;
    }

    @Override
    public void onConnectionOpened(ConnectionInfo connection, long nowNanos) {
        known.put(connection.number(), connection);
        open.add(connection.number());
    }

    @Override
    public void onConnectionClosed(ConnectionInfo connection, long nowNanos) {
        open.remove(connection.number());
        series.closed(connection.number());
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
