package io.ticketing.wire.v04.reply;

/** Reply {@code T}: the wait ended without a grant, or the wait was 0 and a key is held. See {@code docs/wire.md}. */
public record TimedOut(long requestId) implements Answer {
    @Override
    public ReplyType type() {
        return ReplyType.TIMED_OUT;
    }
}
