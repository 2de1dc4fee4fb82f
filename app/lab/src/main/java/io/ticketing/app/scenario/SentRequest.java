package io.ticketing.app.scenario;

import io.ticketing.protocol.KeySet;

/** A request as it went out. Its number is that of wire 0.4, from 1 for each actor's connection. */
public sealed interface SentRequest {
    /** Who asked. */
    String actor();

    /** The request id on wire 0.4. */
    long requestId();

    /** For which keys. */
    KeySet keys();

    /** Asks for a lock; the owner is unsigned. */
    record Acquire(String actor, long requestId, KeySet keys, long owner, int waitSeconds, int leaseSeconds)
            implements SentRequest {}

    /** Gives one back; the token is unsigned. */
    record Release(String actor, long requestId, KeySet keys, long fencingToken) implements SentRequest {}
}
