package io.ticketing.wire.v04.reply;

/** Reply {@code G}: all keys of the set were released. See {@code docs/wire.md}. */
public record SetReleased(long requestId) implements Answer {
    @Override
    public ReplyType type() {
        return ReplyType.SET_RELEASED;
    }
}
