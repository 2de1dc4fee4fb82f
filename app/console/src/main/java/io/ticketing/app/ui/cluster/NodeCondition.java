package io.ticketing.app.ui.cluster;

import io.ticketing.app.state.Link;
import io.ticketing.app.state.NodeState;

/** What a node is at a moment, as far as the console can tell. */
enum NodeCondition {
    LEADS,
    FOLLOWS,
    CANDIDATE,
    /** Its connection has ended, or it says that it has stopped. */
    AWAY,
    /** It is silent, refuses the console, or was never heard: it may or may not run. */
    UNSEEN;

    static NodeCondition of(NodeState node) {
        if (!node.hasFigures() || node.isRefused() || node.link() instanceof Link.Silent) {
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
