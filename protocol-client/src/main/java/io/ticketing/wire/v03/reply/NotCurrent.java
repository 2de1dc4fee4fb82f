package io.ticketing.wire.v03.reply;

import io.ticketing.protocol.Key;

/**
 * Reply {@code N}: the key is not held with this token, so nothing changed. See {@code docs/wire.md}.
 *
 * @param fencingToken the unsigned token from the request
 */
public record NotCurrent(long fencingToken, Key key) implements Reply {
    @Override
    public ReplyType type() {
        return ReplyType.NOT_CURRENT;
    }
}
