package io.ticketing.wire.v04.reply;

/**
 * Reply {@code A}: the key was granted. See {@code docs/wire.md}.
 *
 * @param fencingToken the unsigned token of the grant, never 0
 */
public record Granted(long requestId, long fencingToken) implements Answer {
    @Override
    public ReplyType type() {
        return ReplyType.GRANTED;
    }
}
