package io.ticketing.server.loop;

import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.Requester;
import java.util.ArrayDeque;
import java.util.function.Consumer;

/** Routes replies to open connections, and flushes each connection once per batch. Use it only on the loop thread. */
public final class ReplyRouter {
    private final ConnectionDirectory connections;
    private final ArrayDeque<OpenConnection> written = new ArrayDeque<>();
    private boolean flushing;

    public ReplyRouter(ConnectionDirectory connections) {
        this.connections = connections;
    }

    /** Writes a reply for the next {@link #flush}, unless its connection has closed. */
    void reply(Effect.Reply reply) {
        write(reply.requester().connection(), sink -> sink.reply(reply));
    }

    /** Writes a grant for the next {@link #flush}. Returns false if its connection has closed. */
    boolean grant(Effect.Granted grant, long sendByNanos) {
        return write(grant.requester().connection(), sink -> sink.grant(grant, sendByNanos));
    }

    /** Writes a reply saying that the request was not served. */
    public void notServed(Requester requester, boolean isAcquire, NotServed why) {
        write(requester.connection(), sink -> sink.notServed(requester, isAcquire, why));
    }

    /** Records on the request's connection that the request may have taken effect, although it has no reply yet. */
    public void mayHaveServed(Requester requester) {
        write(requester.connection(), ReplySink::mayHaveServed);
    }

    /** Tells one connection which node is the leader. */
    public void leaderChanged(int slot, ConnectionInfo connection) {
        write(connection.number(), sink -> sink.leaderChanged(slot));
    }

    /** Tells every connection which node is the leader. */
    public void leaderChanged(int slot) {
        connections.forEachOpen(connection -> leaderChanged(slot, connection));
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
     * Flushes each connection that has pending replies. If a write fails, the grants in it are taken back, which may
     * produce replies for other connections; this call sends those too. A reentrant call does nothing.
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
