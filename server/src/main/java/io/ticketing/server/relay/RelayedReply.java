package io.ticketing.server.relay;

import java.util.Optional;

/** A reply of either wire that the relay has read from the server. */
public sealed interface RelayedReply {
    /** The value of {@code leader} if the server names no leader, or the relay cannot tell which node it means. */
    int UNKNOWN_NODE = -1;

    /** Returns the time at which the relay read the reply. */
    long atNanos();

    /** What became of a request. */
    enum Outcome {
        GRANTED,
        TIMED_OUT,
        BUSY,
        RELEASED,
        NOT_CURRENT,
        /** The token of a release belongs to other keys. Wire 0.3 reports this as {@link #NOT_CURRENT}. */
        OTHER_KEY_SET,
        /** The node lost its leadership, and the request may or may not have been carried out. Only on wire 0.4. */
        INDETERMINATE
    }

    /**
     * The outcome of a request.
     *
     * @param request the same object that {@link RelayListener#requested} received
     * @param fencingToken the token of a grant or of a release, and otherwise 0
     */
    record Answer(RelayedRequest request, Outcome outcome, long fencingToken, long atNanos) implements RelayedReply {}

    /**
     * The node is not the leader, and did not carry out the request.
     *
     * @param request empty on wire 0.3, where a redirect applies to the whole connection
     * @param leader the leader's node index, or {@link #UNKNOWN_NODE}
     */
    record Redirect(Optional<RelayedRequest> request, int leader, long atNanos) implements RelayedReply {}

    /**
     * The node knows no leader or is stopping, and did not carry out the request.
     *
     * @param request empty on wire 0.3, where an error does not name its request
     */
    record Unavailable(Optional<RelayedRequest> request, long atNanos) implements RelayedReply {}

    /**
     * The node announces a new leader without being asked.
     *
     * @param leader the leader's node index, or {@link #UNKNOWN_NODE}
     */
    record LeaderChange(int leader, long atNanos) implements RelayedReply {}
}
