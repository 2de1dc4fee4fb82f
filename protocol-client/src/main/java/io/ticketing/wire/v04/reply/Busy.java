package io.ticketing.wire.v04.reply;

/** Reply {@code B}: a queue or the server is full. See {@code docs/wire.md}. */
public record Busy(long requestId) implements Answer {
    @Override
    public ReplyType type() {
        return ReplyType.BUSY;
    }
}
