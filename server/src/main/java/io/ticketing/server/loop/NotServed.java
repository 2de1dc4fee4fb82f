package io.ticketing.server.loop;

/**
 * The reason why a server did not serve a request. {@code docs/wire.md} describes the corresponding replies M, E and I.
 */
public sealed interface NotServed {
    /** The request had no effect, because another node is the leader. {@code leaderSlot} is that node's number. */
    record Moved(int leaderSlot) implements NotServed {}

    /** The request had no effect, because no leader is known or the leader is not ready yet. */
    record NoLeader() implements NotServed {}

    /** The request had no effect, because the server is stopping. */
    record Stopping() implements NotServed {}

    /**
     * The request may or may not have taken effect. Leadership was lost after it was proposed, or its grant is too old
     * to be sent.
     */
    record Indeterminate() implements NotServed {}
}
