package io.ticketing.wire.v03.reply;

/**
 * Message {@code L}, which the server sends unasked when the leader changes. The connection stays open. See
 * {@code docs/wire.md}.
 *
 * @param leader the leader's {@code host:port}, spelled exactly as in the client's list of addresses
 */
public record LeaderChanged(String leader) implements Reply {
    @Override
    public ReplyType type() {
        return ReplyType.LEADER_CHANGED;
    }
}
