package io.ticketing.server.loop;

import io.netty.util.collection.LongObjectHashMap;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.auth.Credential;
import io.ticketing.server.lock.Grantee;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Tracks client connections. A closed connection is remembered at least as long as it holds a lock, so that observers
 * can see the holder's address. Use it only on the loop thread.
 *
 * <p>Whenever the number of closed connections has doubled, those that hold no lock are removed. So there are at most
 * twice as many closed connections as holders, or {@value #MIN_PRUNE_SIZE} if that is more.
 */
public final class ConnectionDirectory {
    /** Closed connections are not pruned until there are this many. */
    public static final int MIN_PRUNE_SIZE = 1_024;

    private final LongPredicate holdsAny;
    private final LongObjectHashMap<OpenConnection> open = new LongObjectHashMap<>();
    private LongObjectHashMap<ConnectionInfo> departed = new LongObjectHashMap<>();
    private int pruneAt = MIN_PRUNE_SIZE;
    private long lastNumber;

    /**
     * Creates an empty directory.
     *
     * @param holdsAny tests whether the connection with a given number holds a lock
     */
    public ConnectionDirectory(LongPredicate holdsAny) {
        this.holdsAny = holdsAny;
    }

    /** Registers a new connection whose replies go to the sink. */
    public ConnectionInfo open(HostPort remote, WireVersion wire, Credential credential, ReplySink sink) {
        ConnectionInfo info = new ConnectionInfo(++lastNumber, remote, wire, credential);
        open.put(info.number(), new OpenConnection(info, sink));
        return info;
    }

    /** Marks the connection as closed. Returns false if it was not open. */
    public boolean close(ConnectionInfo connection) {
        if (open.remove(connection.number()) == null) {
            return false;
        }
        departed.put(connection.number(), connection);
        if (departed.size() >= pruneAt) {
            pruneClosedConnections();
        }
        return true;
    }

    private void pruneClosedConnections() {
        LongObjectHashMap<ConnectionInfo> holding = new LongObjectHashMap<>();
        departed.forEach((number, known) -> {
            if (holdsAny.test(number)) {
                holding.put(number, known);
            }
        });
        departed = holding;
        pruneAt = Math.max(MIN_PRUNE_SIZE, 2 * holding.size());
    }

    /** Returns the open connection with this number, or null if it has closed. */
    @Nullable
    OpenConnection openConnection(long number) {
        return open.get(number);
    }

    /** Returns the client of an open connection as the log stores it, or null if the connection has closed. */
    public @Nullable Grantee granteeOf(long number) {
        OpenConnection found = open.get(number);
        return found == null ? null : found.grantee;
    }

    /** Visits every open connection in no particular order. The visitor must not open or close connections. */
    void forEachOpen(Consumer<ConnectionInfo> visitor) {
        for (OpenConnection connection : open.values()) {
            visitor.accept(connection.info);
        }
    }

    /** Returns the highest number of unanswered acquires on one connection. It visits every open connection. */
    public int maxUnanswered() {
        int max = 0;
        for (OpenConnection connection : open.values()) {
            max = Math.max(max, connection.sink.waiting());
        }
        return max;
    }

    public boolean isOpen(long number) {
        return open.containsKey(number);
    }

    /**
     * Returns the open or closed connection with this number. The connection of a current holder or waiter is always
     * found.
     */
    public Optional<ConnectionInfo> find(long number) {
        OpenConnection found = open.get(number);
        return found == null ? Optional.ofNullable(departed.get(number)) : Optional.of(found.info);
    }
}
