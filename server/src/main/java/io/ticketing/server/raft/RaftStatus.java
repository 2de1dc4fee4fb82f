package io.ticketing.server.raft;

import java.util.List;

/**
 * The Raft state of a node.
 *
 * @param followers the progress of each follower; empty unless this node is the leader
 */
public record RaftStatus(Role role, long term, long commitIndex, List<Follower> followers) {
    public RaftStatus {
        followers = List.copyOf(followers);
    }

    public enum Role {
        LEADER,
        FOLLOWER,
        CANDIDATE,
        STOPPED
    }

    /**
     * The leader's view of a follower.
     *
     * @param matchIndex an index up to which the follower is known to have the log
     * @param sinceContactMillis the time since the follower last answered this node, also in an earlier term, or since
     *     this node started if it never has
     */
    public record Follower(int slot, long matchIndex, long sinceContactMillis) {}
}
