package io.ticketing.wire.v04.request;

import io.ticketing.protocol.KeySet;

/**
 * A request to release a grant. Its opcode is {@code R} for one key and {@code G} for several. See
 * {@code docs/wire.md}.
 *
 * @param fencingToken the unsigned token of the grant, never 0
 * @param keys all keys that the grant covers
 */
public record Release(long requestId, long fencingToken, KeySet keys) implements Request {}
