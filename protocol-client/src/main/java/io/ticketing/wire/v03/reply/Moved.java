package io.ticketing.wire.v03.reply;

/**
 * Reply {@code M}: this node is not the leader. See {@code docs/wire.md}.
 *
 * @param leader the leader's {@code host:port}, spelled exactly as in the client's list of addresses
 */
public record Moved(String leader) implements Reply {
    @Override
    public ReplyType type() {
        return ReplyType.MOVED;
    }
}
