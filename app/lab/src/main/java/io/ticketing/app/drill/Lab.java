package io.ticketing.app.drill;

/**
 * Controls the local cluster that this process has started, which is the only cluster whose nodes it can make fail. No
 * method blocks.
 */
public interface Lab {
    LabStatus status();

    /**
     * Injects a fault into a node and measures what clients see. The fault lasts until it is undone. The exception is
     * {@link Fault#SIGTERM}, which restarts the node and ends all the node's faults.
     */
    void inject(Fault fault, int slot);

    void undo(Fault fault, int slot);

    /** Stops the nodes and deletes their data. */
    void stop();
}
