package io.ticketing.wire.v04.reply;

/**
 * Message {@code L}, which the server sends unasked when the leader changes. See {@code docs/wire.md}.
 *
 * @param leaderSlot the leader's index in the list of addresses, or 255 if the leader is unknown
 */
public record LeaderChanged(int leaderSlot) implements Reply {
    @Override
    public ReplyType type() {
        return ReplyType.LEADER_CHANGED;
    }
}
