package io.ticketing.app.learn.simulation;

import io.ticketing.app.learn.simulation.scene.NodeState;

/** What a scenario can do to a node of a cluster. */
public enum NodeAction {
    CRASH,
    RESTART,
    /** Separates the node from the other nodes. Clients still reach it. */
    CUT_OFF,
    RECONNECT;

    /** Returns whether this action would change a node in this state. */
    public boolean changes(NodeState node) {
        return switch (this) {
            case CRASH -> node.role() != NodeState.Role.DOWN;
            case RESTART -> node.role() == NodeState.Role.DOWN;
            case CUT_OFF -> !node.isCutOff();
            case RECONNECT -> node.isCutOff();
        };
    }
}
