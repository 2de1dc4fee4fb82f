package io.ticketing.server.relay;

import io.ticketing.protocol.KeySet;

/** A valid request of either wire that the relay has read from a client. */
public sealed interface RelayedRequest {
    /** Returns the relay's number for the request, which is unique across all connections. */
    long id();

    KeySet keys();

    /** Returns the time at which the relay read the request. */
    long atNanos();

    /**
     * An acquire, with the wait and the lease as the client sent them.
     *
     * @param owner the client's owner on wire 0.3. Wire 0.4 has no owners, so the relay makes one up: the upper 32 bits
     *     identify the connection, and the lower 32 bits the request
     */
    record Acquire(long id, KeySet keys, long owner, int waitSeconds, int leaseSeconds, long atNanos)
            implements RelayedRequest {}

    /** A release. The keep-alive probes of wire 0.4 are releases too. */
    record Release(long id, KeySet keys, long fencingToken, long atNanos) implements RelayedRequest {}
}
