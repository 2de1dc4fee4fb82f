package io.ticketing.app.learn.simulation.scene;

import java.util.List;

/**
 * Everything that the stage shows at one instant. A run lists the same clients, nodes, keys and resources in the same
 * order from its start, so that they keep their places. Only a run whose steps the user adds can gain more at the end.
 *
 * @param clockNanos the server's time since the start
 * @param nodes one node for a single server
 * @param keys the keys of the single server, or of the cluster's newest leader, including the free ones
 * @param delayed the messages that are held up in the network, oldest first
 */
public record SceneState(
        long clockNanos,
        List<ClientState> clients,
        List<NodeState> nodes,
        List<ScenarioKey> keys,
        List<ResourceState> resources,
        List<Message> delayed) {
    /** The {@link #clockNanos} of a real server, whose time has no start that would be worth showing. */
    public static final long NO_CLOCK = -1;
}
