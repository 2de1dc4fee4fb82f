package io.ticketing.server.raft;

import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.config.ServerVersion;
import io.ticketing.server.raft.RaftStatus.Role;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.ratis.protocol.RaftPeer;

/** The status of the nodes that answered one poll. Immutable. */
record ClusterStatus(List<PeerStatus> nodes) {
    static final ClusterStatus EMPTY = new ClusterStatus(List.of());

    Optional<PeerStatus> node(int slot) {
        return nodes.stream().filter(status -> status.slot() == slot).findFirst();
    }

    /** Returns the node that reports being leader, unless another node knows of a later term. */
    Optional<PeerStatus> leader() {
        return nodes.stream()
                .filter(status ->
                        status.role() == Role.LEADER && status.report().isVoter() && status.term() == highestTerm())
                .findFirst();
    }

    /** Returns whether no node leads or stands for election, and none knows of a member besides these. */
    boolean hasOnlyFollowersOf(Set<Integer> members) {
        return nodes.stream()
                .allMatch(status -> status.role() == Role.FOLLOWER
                        && members.containsAll(status.members().keySet()));
    }

    /** Returns a message for the operator if a node runs a version that this one cannot work with. */
    Optional<String> outdatedNodes() {
        List<Integer> slots = nodes.stream()
                .filter(PeerStatus::isOutdated)
                .map(PeerStatus::slot)
                .sorted()
                .toList();
        return slots.isEmpty()
                ? Optional.empty()
                : Optional.of("The nodes at slots " + slots + " run version 0.5.0 or earlier, but this is version "
                        + ServerVersion.text() + ", which works only with 0.6.0 or later. Stop those nodes, and then"
                        + " start every node with the new version and its data directory.");
    }

    /** Returns whether the configured node makes a majority with the others that answered and are not outdated. */
    boolean hasUpgradedMajorityWith(ClusterConfig own) {
        long others = nodes.stream()
                .filter(node -> node.slot() != own.slot() && !node.isOutdated())
                .count();
        return others + 1 >= RaftPeers.majorityOf(RaftPeers.slotsOf(own).size());
    }

    long highestTerm() {
        return nodes.stream().mapToLong(PeerStatus::term).max().orElse(0);
    }

    /** Returns the cluster's members by slot, as reported by the leader or else by the most up-to-date node. */
    Map<Integer, RaftPeer> members() {
        return leader().or(() -> nodes.stream()
                        .max(Comparator.comparingLong(PeerStatus::term).thenComparingLong(PeerStatus::lastIndex)))
                .map(PeerStatus::members)
                .orElse(Map.of());
    }

    /** Returns how many of the nodes with the given slots answered and may vote. */
    long votersAmong(Set<Integer> slots) {
        return nodes.stream()
                .filter(status ->
                        slots.contains(status.slot()) && status.report().isVoter())
                .count();
    }
}
