package io.ticketing.wire.v04.reply;

/**
 * Reply {@code I}: the outcome is unknown, because the node lost its leadership after the request was sent. See
 * {@code docs/wire.md}.
 */
public record Indeterminate(long requestId) implements Answer {
    @Override
    public ReplyType type() {
        return ReplyType.INDETERMINATE;
    }
}
