package io.ticketing.server.raft;

import java.util.List;

/**
 * How a node stands in its cluster.
 *
 * @param followers at the leader only
 */
public record RaftStatus(Role role, long term, long commitIndex, List<Follower> followers) {
    /** Copies the list. */
    public RaftStatus {
        followers = List.copyOf(followers);
    }

    /** What a node is. */
    public enum Role {
        LEADER,
        FOLLOWER,
        CANDIDATE,
        STOPPED
    }

    /**
     * What the leader knows of a follower.
     *
     * @param matchIndex it has the log up to here for certain
     * @param sinceContactMillis how long ago it answered last
     */
    public record Follower(int slot, long matchIndex, long sinceContactMillis) {}
}
