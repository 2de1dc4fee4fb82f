package io.ticketing.app.drill;

/** A step that the operator is asked to perform on the node at this slot. */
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
