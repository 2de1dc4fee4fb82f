package io.ticketing.app.drill;

/** The cluster that this process has started: the only one whose nodes can be made to fail. Every call returns at once. */
public interface Lab {
    /** How it stands. */
    LabStatus status();

    /**
     * Does it to a node and measures what clients see. It lasts until it is undone, except {@link Fault#SIGTERM}, which is a restart
     * and ends all faults of that node.
     */
    void inject(Fault fault, int slot);

    /** Ends a fault. */
    void undo(Fault fault, int slot);

    /** Ends the nodes and removes their data. */
    void stop();
}
