package io.ticketing.wire.v03.reply;

import io.ticketing.protocol.Key;

/**
 * Reply {@code A}: the key was granted to the owner for the requested lease. See {@code docs/wire.md}.
 *
 * @param fencingToken the unsigned token of the grant
 * @param owner the unsigned owner id from the request
 */
public record Granted(long fencingToken, long owner, Key key) implements Reply {
    @Override
    public ReplyType type() {
        return ReplyType.GRANTED;
    }
}
