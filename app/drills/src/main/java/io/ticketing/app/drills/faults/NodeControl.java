package io.ticketing.app.drills.faults;

import java.io.IOException;
import java.util.OptionalInt;

/** The nodes into which the player of a plan injects faults. */
public interface NodeControl {
    /** Returns the slot of the present leader, if there is one. */
    OptionalInt leader();

    /** Returns how many nodes lead or follow. */
    int running();

    /** Injects the fault, and returns the instant at which it began. */
    long inject(PlacedFault fault) throws IOException;

    void undo(PlacedFault fault) throws IOException, InterruptedException;

    /** Looks after nodes that have failed by themselves. The player calls it all the time while it waits. */
    default void tend() throws InterruptedException {}

    /** Returns whether a node is down for good, which ends the plan. */
    default boolean isBroken() {
        return false;
    }
}
