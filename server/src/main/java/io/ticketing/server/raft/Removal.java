package io.ticketing.server.raft;

import java.util.Collection;
import java.util.Optional;
import org.apache.ratis.protocol.RaftPeer;

/** Whether the cluster has gone on without a node that has data, by what the others say. Pure. */
final class Removal {
    private static final String NEXT_MOVE = " To bring it back, empty its data directory, start it with --join, and"
            + " take it in with \"ticketing members add\".";

    static final String TAKEN_OUT = "This node was taken out of its cluster." + NEXT_MOVE;
    static final String GIVEN_UP =
            "This node has data of a generation that was given up by \"ticketing members recover\"" + " or \"found\"."
                    + NEXT_MOVE;

    private Removal() {}

    /**
     * Why the node has to end, if it has to.
     *
     * @param term its own, from before the others were asked
     */
    static Optional<String> of(int slot, long term, Survey others) {
        if (Generations.of(others.highestTerm()) > Generations.of(term)) {
            return Optional.of(GIVEN_UP);
        }
        return others.leader()
                .filter(leader -> leader.term() >= term
                        && !leader.members().containsKey(slot)
                        && !leader.followers().contains(slot))
                .map(_ -> TAKEN_OUT);
    }

    /**
     * The same for a node that was away while its slot went to a successor.
     *
     * @param ownAddresses of its log, as its settings and its own data have it
     */
    static Optional<String> ofReplaced(int slot, long term, Collection<String> ownAddresses, Survey others) {
        return others.leader()
                .filter(leader -> leader.term() >= term)
                .map(leader -> leader.members().get(slot))
                .map(RaftPeer::getAddress)
                .filter(address -> !ownAddresses.contains(address))
                .map(address -> "This node was replaced by the one at " + address
                        + ". Its data directory is of no use any more.");
    }
}
