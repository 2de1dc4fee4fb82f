package io.ticketing.app.drill;

import io.ticketing.app.state.Safeguards;
import io.ticketing.app.words.AppProblem;
import io.ticketing.client.ClientOptions;
import io.ticketing.observer.ObserverToken;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.Optional;

/**
 * A drill that somebody wants, on a cluster that runs.
 *
 * @param afterSeconds between the fault and its end
 * @param typedName the cluster's name as the operator typed it, which production asks for
 */
public record DrillOrder(Cluster cluster, Fault fault, int workers, int keys, int afterSeconds, String typedName) {
    /**
     * Where it is to run.
     *
     * @param clients all its client addresses in slot order, and what they ask for
     * @param observers its observer ports in slot order
     */
    public record Cluster(
            String name,
            ClientOptions clients,
            List<HostPort> observers,
            ObserverToken observerToken,
            Safeguards safeguards) {}

    /**
     * Why it must not run.
     *
     * @param isLab whether its nodes were started by this process
     */
    public Optional<Problem> refusal(boolean isLab) {
        if (cluster.safeguards.readOnly()) {
            return Optional.of(AppProblem.of("drill.readonly"));
        }
        if (cluster.safeguards.production() && !typedName.equals(cluster.name)) {
            return Optional.of(AppProblem.of("drill.production", cluster.name));
        }
        return isLab || !fault.isUndone() ? Optional.empty() : Optional.of(AppProblem.of("drill.theirs"));
    }
}
