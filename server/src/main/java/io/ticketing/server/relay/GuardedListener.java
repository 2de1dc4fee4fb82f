package io.ticketing.server.relay;

import io.ticketing.observer.proto.ConnectionRefusal;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.net.RateLimitedLog;

/** Logs a listener's exceptions, so that a bug in the listener cannot disturb a client's connection. */
record GuardedListener(RelayListener listener, RateLimitedLog log) implements RelayListener {
    @Override
    public void opened(RelayedConnection connection, long atNanos) {
        guard(() -> listener.opened(connection, atNanos));
    }

    @Override
    public void requested(RelayedConnection connection, RelayedRequest request) {
        guard(() -> listener.requested(connection, request));
    }

    @Override
    public void replied(RelayedConnection connection, RelayedReply reply) {
        guard(() -> listener.replied(connection, reply));
    }

    @Override
    public void closed(RelayedConnection connection, long atNanos) {
        guard(() -> listener.closed(connection, atNanos));
    }

    @Override
    public void unreachable(int node, long atNanos) {
        guard(() -> listener.unreachable(node, atNanos));
    }

    @Override
    public void reachable(int node, long atNanos) {
        guard(() -> listener.reachable(node, atNanos));
    }

    @Override
    public void refused(int node, HostPort client, ConnectionRefusal reason, long atNanos) {
        guard(() -> listener.refused(node, client, reason, atNanos));
    }

    private void guard(Runnable call) {
        try {
            call.run();
        } catch (RuntimeException bug) {
            log.line("the relay passed a message on, but could not record it", bug);
        }
    }
}
