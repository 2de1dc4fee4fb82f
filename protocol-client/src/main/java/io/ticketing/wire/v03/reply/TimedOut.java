package io.ticketing.wire.v03.reply;

import io.ticketing.protocol.Key;

/**
 * Reply {@code T}: the wait ended without a grant, or the wait was 0 and the key is held. See {@code docs/wire.md}.
 *
 * @param owner the unsigned owner id from the request
 */
public record TimedOut(long owner, Key key) implements Reply {
    @Override
    public ReplyType type() {
        return ReplyType.TIMED_OUT;
    }
}
