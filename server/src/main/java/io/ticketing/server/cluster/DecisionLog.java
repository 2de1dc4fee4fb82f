package io.ticketing.server.cluster;

import io.ticketing.server.replica.LogEntry;
import java.util.function.Consumer;

/** Replicates the leader's entries to all nodes. */
@FunctionalInterface
public interface DecisionLog {
    /**
     * Proposes an entry and returns immediately. Once the entry is committed, every node, including this one, applies
     * it and notifies its {@link ClusterLoop}.
     *
     * @param failed called once, on any thread, if the entry was rejected or its outcome is unknown
     */
    void propose(LogEntry entry, Consumer<Failure> failed);

    /**
     * Asks a majority of the nodes whether this node is still their leader, and returns immediately. The question waits
     * for no disk. A log that cannot ask confirms nothing.
     *
     * @param answer called once, on any thread, with true if no later leader had been elected before this call
     */
    default void confirmLeadership(Consumer<Boolean> answer) {
        answer.accept(false);
    }

    /** What is known about an entry whose proposal failed. */
    enum Failure {
        /** The entry was not appended to the log and never will be. */
        REFUSED,
        /** The entry may still be committed and applied. */
        IN_DOUBT
    }
}
