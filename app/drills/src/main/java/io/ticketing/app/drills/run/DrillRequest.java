package io.ticketing.app.drills.run;

import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.operations.connection.Safeguards;
import io.ticketing.app.operations.connection.tunnel.Tunnel;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.client.ClientOptions;
import io.ticketing.observer.ObserverToken;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.Optional;

/**
 * A request to run a drill on a running cluster.
 *
 * @param afterSeconds how long the fault lasts
 * @param typedName the cluster's name as the operator typed it, which a production cluster requires as confirmation
 */
public record DrillRequest(Cluster cluster, Fault fault, int workers, int keys, int afterSeconds, String typedName) {
    /**
     * The cluster to run the drill on.
     *
     * @param clients the client addresses of all nodes in slot order, with their tokens and TLS settings
     * @param observers the observer addresses in slot order
     */
    public record Cluster(
            String name,
            ClientOptions clients,
            List<HostPort> observers,
            ObserverToken observerToken,
            Safeguards safeguards,
            Tunnel tunnel) {}

    /**
     * Returns why the drill must not run, if there is a reason.
     *
     * @param isLab whether this process started the cluster's nodes
     */
    public Optional<Problem> refusal(boolean isLab) {
        if (cluster.safeguards.readOnly()) {
            return Optional.of(AppProblem.of("drill.readonly"));
        }
        if (cluster.safeguards.production() && !typedName.equals(cluster.name)) {
            return Optional.of(AppProblem.of("drill.production", cluster.name));
        }
        if (fault == Fault.TRANSFER && !cluster.tunnel.equals(Tunnel.NONE)) {
            return Optional.of(AppProblem.of("drill.tunnel"));
        }
        return isLab || !fault.isUndone() ? Optional.empty() : Optional.of(AppProblem.of("drill.theirs"));
    }
}
