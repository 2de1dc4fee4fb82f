package io.ticketing.app.drills.faults;

import io.ticketing.app.operations.state.NodePair;
import io.ticketing.app.operations.state.NodeState;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A fault with the nodes that it hits.
 *
 * @param peer the slot at the other end of a cut link
 * @param delay the delay of a slow network in each direction
 */
public record PlacedFault(Fault fault, int slot, OptionalInt peer, Optional<Duration> delay) {
    public PlacedFault {
        if (peer.isPresent() != (fault == Fault.CUT_LINK) || delay.isPresent() != (fault == Fault.SLOW_NETWORK)) {
            throw new IllegalArgumentException("The fault " + fault.label() + " has the wrong details.");
        }
    }

    /** Returns a fault that needs no other detail than its node. */
    public static PlacedFault of(Fault fault, int slot) {
        return new PlacedFault(fault, slot, OptionalInt.empty(), Optional.empty());
    }

    public static PlacedFault cutLink(int slot, int peer) {
        return new PlacedFault(Fault.CUT_LINK, slot, OptionalInt.of(peer), Optional.empty());
    }

    public static PlacedFault slowNetwork(int slot, Duration delay) {
        return new PlacedFault(Fault.SLOW_NETWORK, slot, OptionalInt.empty(), Optional.of(delay));
    }

    /** Returns the link that the fault cuts, if it cuts only one. */
    public Optional<NodePair> link() {
        return peer.stream().mapToObj(other -> NodePair.of(slot, other)).findFirst();
    }

    /** Returns whether this node has the fault. A cut link is a fault of both its ends. */
    public boolean hits(int node) {
        return slot == node || peer.equals(OptionalInt.of(node));
    }

    /** Returns whether both are the same kind of fault on the same nodes, so that only one can be active at a time. */
    public boolean coincidesWith(PlacedFault other) {
        return fault == other.fault && hits(other.slot) && link().equals(other.link());
    }

    /** Returns the name of the node or the link, such as n0 or n0–n2. */
    public String target() {
        return link().map(NodePair::name).orElseGet(() -> NodeState.nameOf(slot));
    }
}
