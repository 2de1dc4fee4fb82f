package io.ticketing.server.raft;

import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * When a node that started without data may follow, and when it may vote. It cannot know whether it is new, or has lost votes and
 * entries that others rely on. Source: {@code docs/adr/0015-a-node-without-data-does-not-vote.md}. Pure; used by one thread.
 */
final class Admission {
    /** No leader's term is so high. */
    static final long FOLLOWS_NOBODY = Long.MAX_VALUE;

    private final int slot;
    private final boolean mayFound;
    private final Set<Integer> notSeenEmpty;
    private boolean anyHasData;
    private Optional<SurveyedNode> leader = Optional.empty();

    /** @param slots of all nodes that are configured */
    Admission(int slot, Set<Integer> slots, boolean mayFound) {
        this.slot = slot;
        this.mayFound = mayFound;
        this.notSeenEmpty = new TreeSet<>(slots);
        notSeenEmpty.remove(slot);
    }

    /** What the other nodes said. */
    void heard(Survey others) {
        for (SurveyedNode node : others.nodes()) {
            if (node.hasData()) {
                anyHasData = true;
            } else {
                notSeenEmpty.remove(node.slot());
            }
        }
        others.leader()
                .filter(found -> found.hasData() && isConfirmed(found, others))
                .filter(found -> leader.isEmpty() || found.term() > leader.get().term())
                .ifPresent(found -> leader = Optional.of(found));
    }

    /** Of every majority that this node may have been part of, another node has answered, and knows of no later leader. */
    private static boolean isConfirmed(SurveyedNode leader, Survey others) {
        int members = leader.members().size();
        return others.votersAmong(leader.members().keySet()) > members - Peers.majorityOf(members);
    }

    /** With this node's help a leader of an earlier term, deposed without knowing it, could have a majority again. */
    long lowestTermToFollow() {
        return leader.map(SurveyedNode::term).orElse(FOLLOWS_NOBODY);
    }

    /** @param commitIndex of this node's own log, -1 if that is empty */
    boolean mayVote(long commitIndex) {
        boolean founds = mayFound && !anyHasData && notSeenEmpty.isEmpty();
        return founds
                || leader.filter(known -> commitIndex >= known.lastIndex()).isPresent();
    }

    /** Why it does not vote yet, with the next move. */
    String waitsFor() {
        if (leader.isPresent() && leader.get().members().containsKey(slot)) {
            return "This node started without data; it votes when it has caught up with the leader.";
        }
        if (leader.isPresent() || (!mayFound && !anyHasData)) {
            return "This node is no member yet; take it in with \"ticketing members add " + slot + " HOST:PORT\".";
        }
        return anyHasData
                ? "This node started without data, and the cluster has a log: it does not vote until a majority"
                        + " that knows that log lets it in. Start the missing nodes; if their data are lost for"
                        + " good, see \"ticketing members recover --help\"."
                : "This node has no data, and has not heard from the nodes at slots " + notSeenEmpty
                        + ", which may have some. Start them; to begin without them, see"
                        + " \"ticketing members found --help\".";
    }
}
