package io.ticketing.wire.v04.request;

import io.ticketing.wire.v04.reply.ErrorCode;

/**
 * A request with a valid frame but invalid content. The server answers {@code E} and keeps the connection open. See
 * {@code docs/wire.md}.
 */
public record Malformed(long requestId, ErrorCode code) implements Request {}
