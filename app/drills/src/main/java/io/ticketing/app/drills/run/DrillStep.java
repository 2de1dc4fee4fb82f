package io.ticketing.app.drills.run;

/**
 * A manual step that a drill asks the operator to perform on a node.
 *
 * @param slot the node's index in the cluster
 */
public record DrillStep(Kind kind, int slot) {
    public enum Kind {
        /** The operator confirms the transfer of leadership away from the node. */
        HAND_OVER,
        /** The operator stops the node. */
        STOP,
        /** The operator starts the node again. */
        START
    }
}
