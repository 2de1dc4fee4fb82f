package io.ticketing.server.raft;

import io.ticketing.server.raft.RaftStatus.Role;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.ratis.protocol.RaftPeer;

/** The status of the nodes that answered one poll. Immutable. */
record Survey(List<SurveyedNode> nodes) {
    static final Survey NOBODY = new Survey(List.of());

    Optional<SurveyedNode> node(int slot) {
        return nodes.stream().filter(node -> node.slot() == slot).findFirst();
    }

    /** Returns the node that reports being leader, unless another node knows of a later term. */
    Optional<SurveyedNode> leader() {
        return nodes.stream()
                .filter(node -> node.role() == Role.LEADER && node.report().votes() && node.term() == highestTerm())
                .findFirst();
    }

    long highestTerm() {
        return nodes.stream().mapToLong(SurveyedNode::term).max().orElse(0);
    }

    /** Returns the members by slot, according to the leader or else the most up-to-date node. */
    Map<Integer, RaftPeer> members() {
        return leader().or(() -> nodes.stream()
                        .max(Comparator.comparingLong(SurveyedNode::term).thenComparingLong(SurveyedNode::lastIndex)))
                .map(SurveyedNode::members)
                .orElse(Map.of());
    }

    /** Returns how many of the nodes in these slots answered and may vote. */
    long votersAmong(Set<Integer> slots) {
        return nodes.stream()
                .filter(node -> slots.contains(node.slot()) && node.report().votes())
                .count();
    }
}
