package io.ticketing.wire.v03.reply;

/** A single LF, which only shows that the server is alive. See {@code docs/wire.md}. */
public record KeepAlive() implements Reply {
    @Override
    public ReplyType type() {
        return ReplyType.KEEP_ALIVE;
    }
}
