package io.ticketing.server.loop;

import io.ticketing.server.lock.Grantee;

/** A connection that can still receive replies. Use it only on the loop thread. */
final class OpenConnection {
    final ConnectionInfo info;
    final ReplySink sink;
    final Grantee grantee;
    /**
     * Whether replies were written since the last flush. This flag ensures that the connection is flushed only once per
     * batch of commands.
     */
    boolean written;

    OpenConnection(ConnectionInfo info, ReplySink sink) {
        this.info = info;
        this.sink = sink;
        this.grantee = new Grantee(info.remote().toString(), info.credential().name(), info.wire());
    }
}
