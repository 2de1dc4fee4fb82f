package io.ticketing.server.loop;

import io.netty.util.collection.LongObjectHashMap;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Who is connected, and who was: a connection that has closed stays known at least as long as it holds a lock, so that a
 * holder can be shown with the address that it came from. Used on the loop only.
 *
 * <p>Whenever the number of closed connections has doubled, those that hold nothing any more are forgotten: there are
 * at most twice as many entries as there are holders (or {@value #DEPARTED_AT_LEAST}).
 */
public final class ConnectionDirectory {
    /** So many closed connections are kept before anybody looks whether they hold something. */
    public static final int DEPARTED_AT_LEAST = 1_024;

    private final LongPredicate holdsAny;
    private final LongObjectHashMap<OpenConnection> open = new LongObjectHashMap<>();
    private LongObjectHashMap<ConnectionInfo> departed = new LongObjectHashMap<>();
    private int pruneAt = DEPARTED_AT_LEAST;
    private long lastNumber;

    /**
     * A directory without connections.
     *
     * @param holdsAny whether the connection of a number holds a lock
     */
    public ConnectionDirectory(LongPredicate holdsAny) {
        this.holdsAny = holdsAny;
    }

    /** A connection has come. Its replies go to the sink. */
    public ConnectionInfo open(HostPort remote, WireVersion wire, ReplySink sink) {
        ConnectionInfo info = new ConnectionInfo(++lastNumber, remote, wire);
        open.put(info.number(), new OpenConnection(info, sink));
        return info;
    }

    /** The connection is no longer open. False if it was not. */
    public boolean close(ConnectionInfo connection) {
        if (open.remove(connection.number()) == null) {
            return false;
        }
        departed.put(connection.number(), connection);
        if (departed.size() >= pruneAt) {
            forgetThoseThatHoldNothing();
        }
        return true;
    }

    private void forgetThoseThatHoldNothing() {
        LongObjectHashMap<ConnectionInfo> holding = new LongObjectHashMap<>();
        departed.forEach((number, known) -> {
            if (holdsAny.test(number)) {
                holding.put(number, known);
            }
        });
        departed = holding;
        pruneAt = Math.max(DEPARTED_AT_LEAST, 2 * holding.size());
    }

    /** The open connection of this number, or null when it has closed. */
    @Nullable
    OpenConnection openConnection(long number) {
        return open.get(number);
    }

    /** Shows every open connection, in no order. The visitor must neither open nor close any. */
    void forEachOpen(Consumer<ConnectionInfo> visitor) {
        for (OpenConnection connection : open.values()) {
            visitor.accept(connection.info);
        }
    }

    /** Whether the connection is still there. */
    public boolean isOpen(long number) {
        return open.containsKey(number);
    }

    /** The connection of this number, open or closed; of a holder or waiter it is always found. */
    public Optional<ConnectionInfo> find(long number) {
        OpenConnection found = open.get(number);
        return found == null ? Optional.ofNullable(departed.get(number)) : Optional.of(found.info);
    }
}
