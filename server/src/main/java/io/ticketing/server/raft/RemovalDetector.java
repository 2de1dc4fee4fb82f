package io.ticketing.server.raft;

import java.util.Collection;
import java.util.Optional;
import org.apache.ratis.protocol.RaftPeer;

/** Detects from the other nodes' status that a node with data is no longer a member of its cluster. */
final class RemovalDetector {
    private static final String ADVICE =
            " To make it a member again, empty its data directory, start it with --join, and add it with \"ticketing"
                    + " members add\".";

    static final String REMOVED = "This node was removed from its cluster." + ADVICE;
    static final String OLD_GENERATION =
            "This node has data from a generation of the cluster that was replaced by \"ticketing members recover\""
                    + " or \"found\"." + ADVICE;

    private RemovalDetector() {}

    /**
     * Returns the reason why the node must stop, if it was removed from the cluster or the cluster was founded or
     * recovered anew without it.
     *
     * @param term the node's own term, read before the other nodes were polled
     */
    static Optional<String> of(int slot, long term, ClusterStatus others) {
        if (Generations.of(others.highestTerm()) > Generations.of(term)) {
            return Optional.of(OLD_GENERATION);
        }
        return others.leader()
                .filter(leader -> leader.term() >= term
                        && !leader.members().containsKey(slot)
                        && !leader.followers().contains(slot))
                .map(_ -> REMOVED);
    }

    /**
     * Returns the reason why the node must stop, if its slot was given to another node while it was down.
     *
     * @param ownAddresses the node's raft address according to its settings and according to its own data
     */
    static Optional<String> ofReplaced(int slot, long term, Collection<String> ownAddresses, ClusterStatus others) {
        return others.leader()
                .filter(leader -> leader.term() >= term)
                .map(leader -> leader.members().get(slot))
                .map(RaftPeer::getAddress)
                .filter(address -> !ownAddresses.contains(address))
                .map(address -> "This node was replaced by the node at " + address
                        + ". Its data directory is no longer needed.");
    }
}
