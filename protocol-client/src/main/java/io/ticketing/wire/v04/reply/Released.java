package io.ticketing.wire.v04.reply;

/** Reply {@code R}: the key was released. See {@code docs/wire.md}. */
public record Released(long requestId) implements Answer {
    @Override
    public ReplyType type() {
        return ReplyType.RELEASED;
    }
}
