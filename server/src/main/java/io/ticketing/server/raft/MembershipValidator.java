package io.ticketing.server.raft;

import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Validates a membership change or a leadership transfer before it is requested. Each method returns the reason to
 * refuse, if any.
 */
final class MembershipValidator {
    private static final int HIGHEST_SLOT = 4;

    private MembershipValidator() {}

    static Optional<Problem> ofTransfer(int slot, ClusterStatus cluster) {
        if (!cluster.members().containsKey(slot)) {
            return noSuchMember(slot, cluster);
        }
        return cluster.votersAmong(Set.of(slot)) == 0
                ? Optional.of(Problem.of("members.unfit", slot))
                : Optional.empty();
    }

    static Optional<Problem> ofRemoval(int slot, ClusterStatus cluster) {
        Set<Integer> left = new TreeSet<>(cluster.members().keySet());
        if (!left.remove(slot)) {
            return noSuchMember(slot, cluster);
        }
        if (left.isEmpty()) {
            return Optional.of(Problem.of("members.last", slot));
        }
        return cluster.votersAmong(left) < RaftPeers.majorityOf(left.size())
                ? Optional.of(Problem.of("members.majority", slot, left))
                : Optional.empty();
    }

    private static Optional<Problem> noSuchMember(int slot, ClusterStatus cluster) {
        return Optional.of(Problem.of("members.unknown", slot, cluster.members().keySet()));
    }

    /**
     * Returns the reason to refuse adding a node, if any.
     *
     * @param there the status of the node that answers at the address, if any
     */
    static Optional<Problem> ofAddition(int slot, HostPort address, Optional<PeerStatus> there, ClusterStatus cluster) {
        if (slot < 0 || slot > HIGHEST_SLOT) {
            return Optional.of(Problem.of("members.range", HIGHEST_SLOT, slot));
        }
        if (cluster.members().containsKey(slot)) {
            return Optional.of(Problem.of("members.taken", slot));
        }
        if (there.isEmpty()) {
            return Optional.of(Problem.of("members.absent", address));
        }
        PeerStatus status = there.get();
        if (status.slot() != slot) {
            return Optional.of(Problem.of("members.slot", address, status.slot(), slot));
        }
        if (status.isOutdated()) {
            return new ClusterStatus(List.of(status)).outdatedNodes().map(Problem::verbatim);
        }
        boolean wasMember = status.report().isVoter() && status.members().containsKey(slot);
        return status.hasData() && (wasMember || Generations.of(status.term()) != Generations.of(cluster.highestTerm()))
                ? Optional.of(Problem.of("members.data", address))
                : Optional.empty();
    }
}
