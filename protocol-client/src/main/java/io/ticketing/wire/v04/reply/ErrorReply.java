package io.ticketing.wire.v04.reply;

/** Reply {@code E}: the request was declined, and nothing changed. See {@code docs/wire.md}. */
public record ErrorReply(long requestId, ErrorCode code) implements Answer {
    @Override
    public ReplyType type() {
        return ReplyType.ERROR;
    }
}
