package io.ticketing.app.world;

/** What a scenario can do to a node of a cluster. */
public enum NodeAction {
    CRASH,
    RESTART,
    /** Separates the node from the other nodes. Clients still reach it. */
    CUT_OFF,
    RECONNECT
}
