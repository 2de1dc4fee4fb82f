package io.ticketing.wire.v04.reply;

/**
 * Reply {@code M}: this node is not the leader. See {@code docs/wire.md}.
 *
 * @param leaderSlot the leader's index in the list of addresses, or 255 if the leader is unknown
 */
public record Moved(long requestId, int leaderSlot) implements Answer {
    @Override
    public ReplyType type() {
        return ReplyType.MOVED;
    }
}
