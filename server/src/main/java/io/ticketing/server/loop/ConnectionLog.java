package io.ticketing.server.loop;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs opened and closed connections at debug level. */
public final class ConnectionLog implements LockWatcher {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionLog.class);

    @Override
    public void onConnectionOpened(ConnectionInfo connection, long nowNanos) {
        LOG.debug(
                "{}: connection {} opened, wire {}{}",
                connection.remote(),
                connection.number(),
                connection.wire().label(),
                connection.credential().isNamed()
                        ? ", token of " + connection.credential().name()
                        : "");
    }

    @Override
    public void onConnectionClosed(ConnectionInfo connection, long nowNanos) {
        LOG.debug("{}: connection {} closed", connection.remote(), connection.number());
    }
}
