package io.ticketing.wire.v03.reply;

import io.ticketing.protocol.Key;

/**
 * Reply {@code R}: the key was released. See {@code docs/wire.md}.
 *
 * @param fencingToken the unsigned token from the request
 */
public record Released(long fencingToken, Key key) implements Reply {
    @Override
    public ReplyType type() {
        return ReplyType.RELEASED;
    }
}
