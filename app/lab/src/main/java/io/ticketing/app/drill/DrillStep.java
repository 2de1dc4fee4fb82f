package io.ticketing.app.drill;

/** What a drill asks of the operator, about the node at this slot. */
public record DrillStep(Kind kind, int slot) {
    /** What is to be done. */
    public enum Kind {
        /** Confirm that its leadership is handed over. */
        HAND_OVER,
        /** Stop it. */
        STOP,
        /** Start it again. */
        START
    }
}
