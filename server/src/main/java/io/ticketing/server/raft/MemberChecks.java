package io.ticketing.server.raft;

import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Validates a membership change or a leadership transfer before it is requested. Each method returns the reason to
 * refuse, if any.
 */
final class MemberChecks {
    private static final int HIGHEST_SLOT = 4;

    private MemberChecks() {}

    static Optional<Problem> ofTransfer(int slot, Survey cluster) {
        if (!cluster.members().containsKey(slot)) {
            return noSuchMember(slot, cluster);
        }
        return cluster.votersAmong(Set.of(slot)) == 0
                ? Optional.of(Problem.of("members.unfit", slot))
                : Optional.empty();
    }

    static Optional<Problem> ofRemoval(int slot, Survey cluster) {
        Set<Integer> left = new TreeSet<>(cluster.members().keySet());
        if (!left.remove(slot)) {
            return noSuchMember(slot, cluster);
        }
        if (left.isEmpty()) {
            return Optional.of(Problem.of("members.last", slot));
        }
        return cluster.votersAmong(left) < Peers.majorityOf(left.size())
                ? Optional.of(Problem.of("members.majority", slot, left))
                : Optional.empty();
    }

    private static Optional<Problem> noSuchMember(int slot, Survey cluster) {
        return Optional.of(Problem.of("members.unknown", slot, cluster.members().keySet()));
    }

    /**
     * Validates adding a node.
     *
     * @param there the node that answers at the address, if any
     */
    static Optional<Problem> ofAddition(int slot, HostPort address, Optional<SurveyedNode> there, Survey cluster) {
        if (slot < 0 || slot > HIGHEST_SLOT) {
            return Optional.of(Problem.of("members.range", HIGHEST_SLOT, slot));
        }
        if (cluster.members().containsKey(slot)) {
            return Optional.of(Problem.of("members.taken", slot));
        }
        if (there.isEmpty()) {
            return Optional.of(Problem.of("members.absent", address));
        }
        SurveyedNode node = there.get();
        if (node.slot() != slot) {
            return Optional.of(Problem.of("members.slot", address, node.slot(), slot));
        }
        boolean wasMember = node.report().votes() && node.members().containsKey(slot);
        return node.hasData() && (wasMember || Generations.of(node.term()) != Generations.of(cluster.highestTerm()))
                ? Optional.of(Problem.of("members.data", address))
                : Optional.empty();
    }
}
