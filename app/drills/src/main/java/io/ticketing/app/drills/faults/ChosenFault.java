package io.ticketing.app.drills.faults;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * A fault as a plan or a command describes it. Its nodes may be given by their roles, so they are known only when it
 * begins.
 *
 * @param peer the other end of a cut link
 * @param delay the delay of a slow network in each direction
 */
public record ChosenFault(Fault fault, NodeChoice node, Optional<NodeChoice> peer, Optional<Duration> delay) {
    /** Returns the fault of this node with its defaults: a link is cut to a follower, and a delay is the usual one. */
    public static ChosenFault of(Fault fault, NodeChoice node) {
        return new ChosenFault(
                fault,
                node,
                Optional.of(LinkEnds.DEFAULT.other()).filter(_ -> fault == Fault.CUT_LINK),
                Optional.of(NetworkDelay.DEFAULT).filter(_ -> fault == Fault.SLOW_NETWORK));
    }

    public static ChosenFault cutLink(LinkEnds ends) {
        return new ChosenFault(Fault.CUT_LINK, ends.one(), Optional.of(ends.other()), Optional.empty());
    }

    public static ChosenFault slowNetwork(NodeChoice node, Duration delay) {
        return new ChosenFault(Fault.SLOW_NETWORK, node, Optional.empty(), Optional.of(delay));
    }

    /** Returns each way to place the fault now. It is empty if a role is vacant, or if both ends are the same node. */
    public List<PlacedFault> placements(NodeChoice.Roles roles) {
        Stream<Integer> slots = node.among(roles).stream();
        if (peer.isEmpty()) {
            return slots.map(slot -> new PlacedFault(fault, slot, OptionalInt.empty(), delay))
                    .toList();
        }
        return slots.flatMap(slot -> peer.get().among(roles).stream()
                        .filter(other -> !other.equals(slot))
                        .map(other -> PlacedFault.cutLink(slot, other)))
                .toList();
    }
}
