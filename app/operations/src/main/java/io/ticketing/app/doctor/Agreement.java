package io.ticketing.app.doctor;

import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Role;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Whether nodes say the same of who leads, and hold the same state. Immutable.
 *
 * @param nodes what each says, of one moment as nearly as can be had
 */
record Agreement(List<AddressedFigures> nodes) {
    /** A node's figures, and the address that it was asked at. */
    record AddressedFigures(String address, NodeFigures figures) {}

    Agreement {
        nodes = List.copyOf(nodes);
    }

    /** Whether all name one leader in one term: one of them that says so itself, or a node that could not be asked. */
    boolean isOnLeader() {
        return (leaders() == 1 || allFollow())
                && allSayTheSame(NodeFigures::getLeaderSlot)
                && allSayTheSame(NodeFigures::getTerm);
    }

    private boolean allFollow() {
        return nodes.stream()
                .map(AddressedFigures::figures)
                .allMatch(figures -> figures.getRole() == Role.ROLE_FOLLOWER && figures.getLeaderSlot() >= 0);
    }

    private boolean allSayTheSame(Function<NodeFigures, Object> figure) {
        return nodes.stream()
                        .map(AddressedFigures::figures)
                        .map(figure)
                        .distinct()
                        .count()
                == 1;
    }

    private long leaders() {
        return nodes.stream()
                .filter(said -> said.figures().getRole() == Role.ROLE_LEADER)
                .count();
    }

    /** Each node's word on who leads. */
    String leaderWords() {
        return isOnLeader()
                ? "slot " + nodes.getFirst().figures().getLeaderSlot() + " leads in term "
                        + nodes.getFirst().figures().getTerm() + ", say all " + nodes.size()
                : nodes.stream().map(Agreement::word).collect(Collectors.joining("; "));
    }

    private static String word(AddressedFigures said) {
        NodeFigures figures = said.figures();
        String leader = figures.getLeaderSlot() < 0 ? "nobody leads" : "slot " + figures.getLeaderSlot() + " leads";
        return said.address() + " says that " + leader + " in term " + figures.getTerm();
    }

    /** Whether nodes with the same index have different checksums, which must never be. */
    boolean isDiverged() {
        return nodes.stream()
                .collect(Collectors.groupingBy(
                        said -> said.figures().getAppliedIndex(),
                        Collectors.mapping(said -> said.figures().getStateChecksum(), Collectors.toSet())))
                .values()
                .stream()
                .anyMatch(checksums -> checksums.size() > 1);
    }

    /** How far each is. */
    String indexWords() {
        return nodes.stream()
                .map(said -> said.address() + " at " + said.figures().getAppliedIndex())
                .collect(Collectors.joining(", "));
    }

    /** Whether {@link #isDiverged} has anything to compare; under load no two may be at one index. */
    boolean hasSharedIndex() {
        return nodes.stream()
                        .map(said -> said.figures().getAppliedIndex())
                        .distinct()
                        .count()
                < nodes.size();
    }

    /** By how many entries the last is behind the first. */
    long lag() {
        var indexes = nodes.stream()
                .mapToLong(said -> said.figures().getAppliedIndex())
                .summaryStatistics();
        return indexes.getMax() - indexes.getMin();
    }
}
