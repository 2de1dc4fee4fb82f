package io.ticketing.app.learn.simulation.scene;

import java.util.List;

/**
 * A single server or one node of a cluster.
 *
 * @param role the role that the node believes it has, so that two nodes can be leaders of different terms
 * @param isCutOff whether the node cannot reach the other nodes
 * @param committed the held keys in this node's replica; empty for a single server
 * @param uncommitted the grants that this node has decided as a leader, but that no majority has stored
 */
public record NodeState(
        int slot, Role role, long term, boolean isCutOff, List<ScenarioKey> committed, List<ScenarioKey> uncommitted) {
    public static final NodeState SINGLE_SERVER = new NodeState(0, Role.SINGLE, 0, false, List.of(), List.of());

    /** The part that a node plays. */
    public enum Role {
        SINGLE,
        LEADER,
        FOLLOWER,
        DOWN
    }
}
