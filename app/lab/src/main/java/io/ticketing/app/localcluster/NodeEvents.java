package io.ticketing.app.localcluster;

import java.util.List;

/** What happens to the processes of a local cluster. Called on a thread of the node's own, in the node's order. */
public interface NodeEvents {
    /** The node's ports are open. */
    default void serves(int slot, long pid) {}

    /**
     * The node's process has ended.
     *
     * @param lastLines what it said last
     */
    default void ended(int slot, int exitCode, List<String> lastLines) {}
}
