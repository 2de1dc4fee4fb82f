package io.ticketing.server.raft;

import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides when a node that started without data may follow a leader, and when it may vote. Such a node cannot know
 * whether it is new, or has lost votes and log entries that other nodes rely on. See
 * {@code docs/adr/0015-a-node-without-data-does-not-vote.md}. This class does no I/O and is not thread-safe.
 */
final class VoterAdmissionPolicy {
    /** A term above that of any leader, which means that the node follows no leader yet. */
    static final long FOLLOWS_NOBODY = Long.MAX_VALUE;

    private final int slot;
    private final boolean mayBootstrap;
    private final Set<Integer> notSeenEmpty;
    private boolean anyHasData;
    private Optional<PeerStatus> leader = Optional.empty();
    private Optional<String> outdatedNodes = Optional.empty();

    /**
     * Creates the policy for the node with the given slot.
     *
     * @param slots the slots of all configured nodes
     * @param mayBootstrap whether the node may bootstrap a new cluster once it has seen that every other node has no
     *     data
     */
    VoterAdmissionPolicy(int slot, Set<Integer> slots, boolean mayBootstrap) {
        this.slot = slot;
        this.mayBootstrap = mayBootstrap;
        this.notSeenEmpty = new TreeSet<>(slots);
        notSeenEmpty.remove(slot);
    }

    /** Updates the policy with the status that the other nodes reported. */
    void update(ClusterStatus others) {
        // The term and the vote of an outdated node are unknown, so it can confirm nothing.
        outdatedNodes = others.outdatedNodes();
        if (outdatedNodes.isPresent()) {
            anyHasData |= others.nodes().stream().anyMatch(PeerStatus::hasData);
            return;
        }
        for (PeerStatus status : others.nodes()) {
            if (status.hasData()) {
                anyHasData = true;
            } else {
                notSeenEmpty.remove(status.slot());
            }
        }
        others.leader()
                .filter(found -> found.hasData() && isConfirmed(found, others))
                .filter(found -> leader.isEmpty() || found.term() > leader.get().term())
                .ifPresent(found -> leader = Optional.of(found));
    }

    /**
     * Returns whether enough voters answered to prove that the leader is current. Every majority that this node may
     * have belonged to must include another node that answered, and none of those knows of a later term.
     */
    private static boolean isConfirmed(PeerStatus leader, ClusterStatus others) {
        int members = leader.members().size();
        return others.votersAmong(leader.members().keySet()) > members - RaftPeers.majorityOf(members);
    }

    /**
     * Returns the lowest term whose leader this node may follow. A leader of an earlier term may have been deposed
     * without knowing it, and could regain a majority with this node's help.
     */
    long lowestTermToFollow() {
        return leader.map(PeerStatus::term).orElse(FOLLOWS_NOBODY);
    }

    /**
     * Returns whether the node may vote, either because no node has any data yet, or because the node has caught up
     * with a leader that enough voters have confirmed as current.
     *
     * @param commitIndex the commit index of this node's log, or -1 if the log is empty
     */
    boolean mayVote(long commitIndex) {
        boolean founds = mayBootstrap && !anyHasData && notSeenEmpty.isEmpty();
        return founds
                || leader.filter(known -> commitIndex >= known.lastIndex()).isPresent();
    }

    /** Returns a message that explains why the node does not vote yet and what the operator can do. */
    String waitReason() {
        if (outdatedNodes.isPresent()) {
            return outdatedNodes.get();
        }
        if (leader.isPresent() && leader.get().members().containsKey(slot)) {
            return "This node started without data. It will vote once it has caught up with the leader.";
        }
        if (leader.isPresent() || (!mayBootstrap && !anyHasData)) {
            return "This node is not a member yet. Add it with \"ticketing members add " + slot + " HOST:PORT\".";
        }
        return anyHasData
                ? "This node started without data, but the cluster already has a log. The node does not vote until"
                        + " enough nodes that have that log confirm a leader. Start the missing nodes. If their data"
                        + " is permanently lost, see \"ticketing members recover --help\"."
                : "This node has no data, and has not heard from the nodes at slots " + notSeenEmpty
                        + ", which may have data. Start those nodes. To start the cluster without them, see"
                        + " \"ticketing members found --help\".";
    }
}
