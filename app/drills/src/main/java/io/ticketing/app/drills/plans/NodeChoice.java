package io.ticketing.app.drills.plans;

/** Says which node a fault hits. */
public sealed interface NodeChoice {
    NodeChoice LEADER = new Leader();
    NodeChoice FOLLOWER = new Follower();

    /** The node that leads when the fault begins. */
    record Leader() implements NodeChoice {}

    /** A random node that does not lead and has no fault. */
    record Follower() implements NodeChoice {}

    /** The node at this slot, whatever its role is. */
    record Slot(int slot) implements NodeChoice {}
}
