package io.ticketing.wire.v03.reply;

/**
 * Reply {@code E}: there is a problem with the connection or the node. See {@code docs/wire.md}.
 *
 * @param reason the error text, which contains no LF
 */
public record ErrorReply(String reason) implements Reply {
    /** The node is not serving requests. Clients close the connection and reconnect. */
    public static final String NOT_ACTIVE = "not_active";
    /** The server refused the client token, and closes the connection. */
    public static final String AUTH_FAILED = "auth_failed";
    /** The cluster has no leader. Clients close the connection and reconnect. */
    public static final String NO_LEADER = "no_leader";

    @Override
    public ReplyType type() {
        return ReplyType.ERROR;
    }
}
