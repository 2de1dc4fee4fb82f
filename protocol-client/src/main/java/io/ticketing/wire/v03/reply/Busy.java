package io.ticketing.wire.v03.reply;

import io.ticketing.protocol.Key;

/**
 * Reply {@code B}: the key's queue or the server is full. See {@code docs/wire.md}.
 *
 * @param owner the unsigned owner id from the request
 */
public record Busy(long owner, Key key) implements Reply {
    @Override
    public ReplyType type() {
        return ReplyType.BUSY;
    }
}
