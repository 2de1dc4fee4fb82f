package io.ticketing.wire.v03.request;

import io.ticketing.protocol.Key;

/**
 * Request {@code R}, which releases a key. See {@code docs/wire.md}.
 *
 * @param fencingToken the unsigned token of the grant
 */
public record Release(long fencingToken, Key key) implements Request {}
