package io.ticketing.app.console.views.cluster;

import io.ticketing.app.operations.state.Link;
import io.ticketing.app.operations.state.NodeState;

/** The condition of a node at one moment, as far as the console knows. */
enum NodeCondition {
    LEADS,
    FOLLOWS,
    CANDIDATE,
    /** The node's connection has ended, or the node reports that it has stopped. */
    AWAY,
    /**
     * The node has stopped sending, refuses the console's connection or has never reported. It may or may not be
     * running.
     */
    UNSEEN;

    boolean looksHealthy() {
        return this == LEADS || this == FOLLOWS;
    }

    static NodeCondition of(NodeState node) {
        if (!node.hasStatistics() || node.isRefused() || node.link() instanceof Link.Silent) {
            return UNSEEN;
        }
        if (!node.isLive()) {
            return AWAY;
        }
        return switch (node.facts().figures().getRole()) {
            case ROLE_LEADER, ROLE_SINGLE -> LEADS;
            case ROLE_FOLLOWER -> FOLLOWS;
            case ROLE_CANDIDATE -> CANDIDATE;
            case ROLE_STOPPED -> AWAY;
            case UNRECOGNIZED -> UNSEEN;
        };
    }
}
