package io.ticketing.wire.v04.reply;

/**
 * Reply {@code S}: all keys of the set were granted. See {@code docs/wire.md}.
 *
 * @param fencingToken the unsigned token of the grant, never 0
 */
public record SetGranted(long requestId, long fencingToken) implements Answer {
    @Override
    public ReplyType type() {
        return ReplyType.SET_GRANTED;
    }
}
