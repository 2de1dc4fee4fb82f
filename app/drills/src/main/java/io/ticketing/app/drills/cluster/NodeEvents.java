package io.ticketing.app.drills.cluster;

import java.util.List;

/**
 * Receives the events of a local cluster's processes. Each node's events arrive in order, on a separate thread for that
 * node.
 */
public interface NodeEvents {
    /** Called when the node's ports are open. */
    default void onServing(int slot, long pid) {}

    /**
     * Called when the node's process has exited.
     *
     * @param lastLines the last lines of its output
     */
    default void onExit(int slot, int exitCode, List<String> lastLines) {}
}
