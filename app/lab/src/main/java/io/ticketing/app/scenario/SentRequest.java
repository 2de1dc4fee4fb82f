package io.ticketing.app.scenario;

import io.ticketing.protocol.KeySet;

/** A request that an actor sent. Requests are numbered as on wire 0.4, from 1 on each connection. */
public sealed interface SentRequest {
    String actor();

    /** Returns the request id on wire 0.4. */
    long requestId();

    KeySet keys();

    /** An acquire request. The owner is unsigned. */
    record Acquire(String actor, long requestId, KeySet keys, long owner, int waitSeconds, int leaseSeconds)
            implements SentRequest {}

    /** A release request. The token is unsigned. */
    record Release(String actor, long requestId, KeySet keys, long fencingToken) implements SentRequest {}
}
