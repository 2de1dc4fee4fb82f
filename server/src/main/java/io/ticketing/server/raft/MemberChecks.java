package io.ticketing.server.raft;

import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Why a change of members or of the leader is refused before it is begun, each as a sentence for people. Pure. */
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

    static Optional<String> ofRemoval(int slot, Survey cluster) {
        Set<Integer> left = new TreeSet<>(cluster.members().keySet());
        if (!left.remove(slot)) {
            return noSuchMember(slot, cluster).map(Problem::toString);
        }
        if (left.isEmpty()) {
            return Optional.of("The node at slot " + slot + " is the last member; stop it instead.");
        }
        return cluster.votersAmong(left) < Peers.majorityOf(left.size())
                ? Optional.of("Without slot " + slot + " too few of the members " + left
                        + " answer, and the cluster would stop."
                        + " Start or remove those that do not answer first; see \"members list\".")
                : Optional.empty();
    }

    private static Optional<Problem> noSuchMember(int slot, Survey cluster) {
        return Optional.of(Problem.of("members.unknown", slot, cluster.members().keySet()));
    }

    /** @param there who answers at the address */
    static Optional<String> ofAddition(int slot, HostPort address, Optional<SurveyedNode> there, Survey cluster) {
        if (slot < 0 || slot > HIGHEST_SLOT) {
            return Optional.of("A slot is 0 to " + HIGHEST_SLOT + ", not " + slot + ".");
        }
        if (cluster.members().containsKey(slot)) {
            return Optional.of(
                    "There is a node at slot " + slot + " already; take it out first with \"members remove\".");
        }
        if (there.isEmpty()) {
            return Optional.of("No node of this cluster answers at " + address
                    + ". Start it with --join and the same fingerprint, and name the port of its log"
                    + " (its client port + 200, unless --raft says otherwise).");
        }
        SurveyedNode node = there.get();
        if (node.slot() != slot) {
            return Optional.of("The node at " + address + " has slot " + node.slot() + ", not " + slot
                    + ". A node's slot is the place of its --self in its --peers, counted from 0.");
        }
        boolean wasMember = node.report().votes() && node.members().containsKey(slot);
        return node.hasData() && (wasMember || Generations.of(node.term()) != Generations.of(cluster.highestTerm()))
                ? Optional.of("The node at " + address
                        + " has data of its own. Stop it, empty its data directory, and start it with --join.")
                : Optional.empty();
    }
}
