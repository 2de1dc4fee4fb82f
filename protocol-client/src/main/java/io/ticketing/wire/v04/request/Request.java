package io.ticketing.wire.v04.request;

/** A message from client to server on wire protocol 0.4. See {@code docs/wire.md}. */
public sealed interface Request permits Acquire, Release, Malformed {
    /**
     * Returns the request's id, which is unsigned and never 0. Ids increase from 1 on each connection and are never
     * reused on it.
     */
    long requestId();
}
