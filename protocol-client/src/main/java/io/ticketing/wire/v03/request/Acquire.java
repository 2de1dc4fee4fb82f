package io.ticketing.wire.v03.request;

import io.ticketing.protocol.Key;

/**
 * Request {@code A}, which acquires a key. See {@code docs/wire.md}.
 *
 * @param waitSeconds the wait, from 0 to 65,535
 * @param leaseSeconds the lease, from 1 to 65,535
 * @param owner the unsigned owner id
 */
public record Acquire(int waitSeconds, int leaseSeconds, long owner, Key key) implements Request {}
