package io.ticketing.server.loop;

import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.Requester;
import java.util.ArrayDeque;
import java.util.function.Consumer;

/** Brings replies to the connections that are still there, and sends each batch once. Used on the loop only. */
public final class ReplyRouter {
    private final ConnectionDirectory connections;
    private final ArrayDeque<OpenConnection> written = new ArrayDeque<>();
    private boolean flushing;

    /** Replies to the open connections of this directory. */
    public ReplyRouter(ConnectionDirectory connections) {
        this.connections = connections;
    }

    /** Writes a reply; {@link #flush} sends it. False if its connection has closed. */
    public boolean reply(Effect.Reply reply) {
        return write(reply.requester().connection(), sink -> sink.reply(reply));
    }

    /** Writes that a request is not carried out here. */
    public void notServed(Requester requester, boolean isAcquire, NotServed why) {
        write(requester.connection(), sink -> sink.notServed(requester, isAcquire, why));
    }

    /** Notes that the outcome of this request is in doubt. */
    public void mayHaveServed(Requester requester) {
        write(requester.connection(), ReplySink::mayHaveServed);
    }

    /** Tells one connection which node leads. */
    public void leaderIs(int slot, ConnectionInfo connection) {
        write(connection.number(), sink -> sink.leaderIs(slot));
    }

    /** Tells every connection which node leads. */
    public void leaderIs(int slot) {
        connections.forEachOpen(connection -> leaderIs(slot, connection));
    }

    private boolean write(long number, Consumer<ReplySink> writer) {
        OpenConnection connection = connections.openConnection(number);
        if (connection == null) {
            return false;
        }
        writer.accept(connection.sink);
        if (!connection.written) {
            connection.written = true;
            written.add(connection);
        }
        return true;
    }

    /**
     * Sends what was written, once for each connection. A write that fails returns its grants, which may be written to other
     * connections: those are sent by this call too, and a call from within it does nothing.
     */
    public void flush() {
        if (flushing) {
            return;
        }
        flushing = true;
        try {
            for (OpenConnection next = written.poll(); next != null; next = written.poll()) {
                next.written = false;
                next.sink.flush();
            }
        } finally {
            flushing = false;
        }
    }
}
