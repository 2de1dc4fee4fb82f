package io.ticketing.wire.v04.request;

import io.ticketing.protocol.KeySet;

/**
 * A request for one grant that covers all of the keys. Its opcode is {@code A} for one key and {@code S} for several.
 * See {@code docs/wire.md}.
 *
 * @param waitSeconds the wait, from 0 to 255
 * @param leaseSeconds the lease, from 1 to 250
 */
public record Acquire(long requestId, int waitSeconds, int leaseSeconds, KeySet keys) implements Request {}
