package io.ticketing.app.learn.stage;

import io.ticketing.app.learn.simulation.scene.ClientState;
import io.ticketing.app.learn.simulation.scene.ScenarioKey;
import io.ticketing.app.learn.simulation.scene.SceneState;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/** Computes the clocks and leases in the middle of a transition. */
final class SceneInterpolation {
    private SceneInterpolation() {}

    /** Returns the first scene, with this share of the time until the second having passed. */
    static SceneState between(SceneState before, SceneState after, double share) {
        long passed = (long) (share * (after.clockNanos() - before.clockNanos()));
        if (passed == 0) {
            return before;
        }
        List<ClientState> clients = IntStream.range(0, before.clients().size())
                .mapToObj(i -> between(before.clients().get(i), after.clients().get(i), share))
                .toList();
        List<ScenarioKey> keys =
                before.keys().stream().map(key -> key.later(passed)).toList();
        return new SceneState(
                before.clockNanos() + passed, clients, before.nodes(), keys, before.resources(), before.delayed());
    }

    private static ClientState between(ClientState before, ClientState after, double share) {
        if (before.clockNanos().isEmpty() || after.clockNanos().isEmpty()) {
            return before;
        }
        long clock = before.clockNanos().getAsLong();
        long passed = (long) (share * (after.clockNanos().getAsLong() - clock));
        List<ClientState.Grant> grants = before.grants().stream()
                .map(grant -> new ClientState.Grant(
                        grant.keys(), grant.token(), Math.max(0, grant.leaseLeftNanos() - passed), grant.isStale()))
                .toList();
        return new ClientState(
                before.name(),
                before.activity(),
                grants,
                before.lastReply(),
                before.value(),
                OptionalLong.of(clock + passed));
    }
}
