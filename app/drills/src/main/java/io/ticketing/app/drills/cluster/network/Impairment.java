package io.ticketing.app.drills.cluster.network;

import io.ticketing.app.operations.state.NodePair;
import java.time.Duration;

/** Something that is wrong with the network of a local cluster. Nodes are given by their slots. */
public sealed interface Impairment {
    /** What this node sends to the other nodes is held back. */
    record Sending(int slot) implements Impairment {}

    /** What the other nodes send to this node is held back. */
    record Receiving(int slot) implements Impairment {}

    /** The traffic between this node and its clients is held back. */
    record Clients(int slot) implements Impairment {}

    /** The traffic between two nodes is held back in both directions. */
    record Link(NodePair ends) implements Impairment {}

    /** What this node sends to the other nodes, and what it receives from them, arrives this much later. */
    record Delay(int slot, Duration oneWay) implements Impairment {}
}
