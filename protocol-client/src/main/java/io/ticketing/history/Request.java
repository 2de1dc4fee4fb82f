package io.ticketing.history;

import io.ticketing.protocol.KeySet;

/** A request in a client history. */
public sealed interface Request {
    /** Returns the keys that the request is for. */
    KeySet keys();

    /**
     * A request to acquire the keys.
     *
     * @param owner the unsigned owner id
     * @param waitNanos the requested wait, 0 or more
     * @param leaseNanos the requested lease, more than 0
     */
    record Acquire(KeySet keys, long owner, long waitNanos, long leaseNanos) implements Request {}

    /** A request to release the keys. The token is unsigned. */
    record Release(KeySet keys, long fencingToken) implements Request {}
}
