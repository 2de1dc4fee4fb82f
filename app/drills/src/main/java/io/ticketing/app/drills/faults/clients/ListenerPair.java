package io.ticketing.app.drills.faults.clients;

import io.ticketing.observer.proto.ConnectionRefusal;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.relay.RelayListener;
import io.ticketing.server.relay.RelayedConnection;
import io.ticketing.server.relay.RelayedReply;
import io.ticketing.server.relay.RelayedRequest;

/** Passes everything that a relay reports to two listeners. */
record ListenerPair(RelayListener first, RelayListener second) implements RelayListener {
    @Override
    public void opened(RelayedConnection connection, long atNanos) {
        first.opened(connection, atNanos);
        second.opened(connection, atNanos);
    }

    @Override
    public void requested(RelayedConnection connection, RelayedRequest request) {
        first.requested(connection, request);
        second.requested(connection, request);
    }

    @Override
    public void replied(RelayedConnection connection, RelayedReply reply) {
        first.replied(connection, reply);
        second.replied(connection, reply);
    }

    @Override
    public void closed(RelayedConnection connection, long atNanos) {
        first.closed(connection, atNanos);
        second.closed(connection, atNanos);
    }

    @Override
    public void unreachable(int node, long atNanos) {
        first.unreachable(node, atNanos);
        second.unreachable(node, atNanos);
    }

    @Override
    public void reachable(int node, long atNanos) {
        first.reachable(node, atNanos);
        second.reachable(node, atNanos);
    }

    @Override
    public void refused(int node, HostPort client, ConnectionRefusal reason, long atNanos) {
        first.refused(node, client, reason, atNanos);
        second.refused(node, client, reason, atNanos);
    }
}
