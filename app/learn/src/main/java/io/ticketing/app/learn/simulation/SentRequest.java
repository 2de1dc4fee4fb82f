package io.ticketing.app.learn.simulation;

import io.ticketing.protocol.KeySet;

/**
 * A request that a client in a scenario sent. Requests are numbered as in protocol version 0.4, from 1 on each
 * connection.
 */
public sealed interface SentRequest {
    String actor();

    /** Returns the id that the request has in protocol version 0.4. */
    long requestId();

    KeySet keys();

    /** An acquire request. The owner id is an unsigned number. */
    record Acquire(String actor, long requestId, KeySet keys, long owner, int waitSeconds, int leaseSeconds)
            implements SentRequest {}

    /** A release request. The token is unsigned. */
    record Release(String actor, long requestId, KeySet keys, long fencingToken) implements SentRequest {}
}
