package io.ticketing.server.raft;

import io.ticketing.server.raft.RaftStatus.Role;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.ratis.protocol.RaftPeer;

/** The nodes that answered when all were asked. Immutable. */
record Survey(List<SurveyedNode> nodes) {
    static final Survey NOBODY = new Survey(List.of());

    Optional<SurveyedNode> node(int slot) {
        return nodes.stream().filter(node -> node.slot() == slot).findFirst();
    }

    /** The node that leads, unless another knows of a later term. */
    Optional<SurveyedNode> leader() {
        return nodes.stream()
                .filter(node -> node.role() == Role.LEADER && node.report().votes() && node.term() == highestTerm())
                .findFirst();
    }

    long highestTerm() {
        return nodes.stream().mapToLong(SurveyedNode::term).max().orElse(0);
    }

    /** By slot, as the leader has them, or else the node that knows most. */
    Map<Integer, RaftPeer> members() {
        return leader().or(() -> nodes.stream()
                        .max(Comparator.comparingLong(SurveyedNode::term).thenComparingLong(SurveyedNode::lastIndex)))
                .map(SurveyedNode::members)
                .orElse(Map.of());
    }

    /** How many of these answered and vote. */
    long votersAmong(Set<Integer> slots) {
        return nodes.stream()
                .filter(node -> slots.contains(node.slot()) && node.report().votes())
                .count();
    }
}
