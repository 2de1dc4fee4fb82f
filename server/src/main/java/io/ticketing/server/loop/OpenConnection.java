package io.ticketing.server.loop;

/** A connection that can still receive replies. Use it only on the loop thread. */
final class OpenConnection {
    final ConnectionInfo info;
    final ReplySink sink;
    /**
     * Whether replies were written since the last flush. It ensures that each batch flushes the connection only once.
     */
    boolean written;

    OpenConnection(ConnectionInfo info, ReplySink sink) {
        this.info = info;
        this.sink = sink;
    }
}
