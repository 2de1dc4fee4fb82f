package io.ticketing.app.drills.run;

import io.ticketing.app.operations.state.Link;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.observer.proto.NodeFigures;

/** The role of a node at one moment, as far as its observer knows. */
public enum NodeRole {
    LEADER,
    FOLLOWER,
    CANDIDATE,
    /** The node's connection has ended, or the node reports that it has stopped. */
    AWAY,
    /**
     * The node has stopped sending, refuses the connection or has never reported. It may or may not be
     * running.
     */
    UNSEEN;

    public boolean looksHealthy() {
        return this == LEADER || this == FOLLOWER;
    }

    static NodeRole of(NodeState node) {
        if (!node.hasStatistics() || node.isRefused() || node.link() instanceof Link.Silent) {
            return UNSEEN;
        }
        return node.isLive() ? of(node.facts().figures()) : AWAY;
    }

    static NodeRole of(NodeFigures figures) {
        return switch (figures.getRole()) {
            case ROLE_LEADER, ROLE_SINGLE -> LEADER;
            case ROLE_FOLLOWER -> FOLLOWER;
            case ROLE_CANDIDATE -> CANDIDATE;
            case ROLE_STOPPED -> AWAY;
            case UNRECOGNIZED -> UNSEEN;
        };
    }
}
