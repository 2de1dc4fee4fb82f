package io.ticketing.app.learn.simulation;

import io.ticketing.app.learn.simulation.scene.NodeState;
import io.ticketing.app.learn.simulation.scene.Party;
import io.ticketing.app.learn.simulation.scene.ScenarioKey;
import java.util.Comparator;
import java.util.List;

/** A lock service at one instant. */
record ServiceState(long nowNanos, List<NodeState> nodes, List<ScenarioKey> keys) {
    static ServiceState of(LockService service) {
        return new ServiceState(service.nowNanos(), service.nodes(), service.keys());
    }

    /** Returns the state after a time in which only the leases have run down. */
    ServiceState later(long nanos) {
        return new ServiceState(
                nowNanos + nanos,
                nodes,
                keys.stream().map(key -> key.later(nanos)).toList());
    }

    boolean isDown(Party party) {
        return party instanceof Party.Node(int slot) && nodes.get(slot).role() == NodeState.Role.DOWN;
    }

    /** Returns the slot of the newest leader or, if there is none, of the first node that runs. */
    int defaultSlot() {
        return nodes.stream()
                .filter(node -> node.role() == NodeState.Role.LEADER)
                .max(Comparator.comparingLong(NodeState::term))
                .or(() -> nodes.stream()
                        .filter(node -> node.role() != NodeState.Role.DOWN)
                        .findFirst())
                .map(NodeState::slot)
                .orElse(0);
    }
}
