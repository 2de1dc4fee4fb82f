package io.ticketing.wire.v04.reply;

/** Reply {@code N}: the keys are not held with this token, so nothing changed. See {@code docs/wire.md}. */
public record NotCurrent(long requestId) implements Answer {
    @Override
    public ReplyType type() {
        return ReplyType.NOT_CURRENT;
    }
}
