package io.ticketing.server.relay;

import io.ticketing.observer.proto.ConnectionRefusal;
import io.ticketing.protocol.HostPort;

/**
 * Receives what passes through a {@link Relay}. All methods run on the relay's thread, and must not block. The relay
 * does not report keep-alives of wire 0.3, invalid requests and their errors, or bytes that it cannot parse.
 */
public interface RelayListener {
    /** Called when the handshake has shown the connection's wire, before its first request. */
    void opened(RelayedConnection connection, long atNanos);

    /** Called when the relay has read a request, before the server can answer it. */
    void requested(RelayedConnection connection, RelayedRequest request);

    /** Called when the relay has read a reply, before a {@link ReplyGate} decides whether the client gets it. */
    void replied(RelayedConnection connection, RelayedReply reply);

    /** Called once for each opened connection. Its unanswered requests will never get a reply. */
    void closed(RelayedConnection connection, long atNanos);

    /** Called each time the relay fails to connect to a node for a client. */
    default void unreachable(int node, long atNanos) {}

    /** Called when a node that was unreachable has accepted a connection that the relay opened only to test it. */
    default void reachable(int node, long atNanos) {}

    /** Called when a node or the relay itself has refused a client's connection. */
    default void refused(int node, HostPort client, ConnectionRefusal reason, long atNanos) {}
}
