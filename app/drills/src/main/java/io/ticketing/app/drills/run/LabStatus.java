package io.ticketing.app.drills.run;

import io.ticketing.app.drills.cluster.NodeFailure;
import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.Injection;
import io.ticketing.app.drills.faults.PlacedFault;
import io.ticketing.app.drills.results.GrantGap;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * An immutable snapshot of the local cluster's faults and their effect on clients.
 *
 * @param observers the nodes' observer addresses in slot order; empty while there is no cluster
 * @param faults the active faults; a process that has exited for any reason has {@link Fault#SIGKILL}
 * @param injections the most recent faults, oldest first
 * @param clients for each load-generating client, the recent periods in which its requests succeeded or failed
 * @param gaps the latest gaps between the grants to those clients
 * @param failures the reason of each node that has exited by itself
 * @param problem why the last attempt to inject or undo a fault failed
 */
public record LabStatus(
        List<HostPort> observers,
        List<PlacedFault> faults,
        List<Injection> injections,
        List<List<ClientSpans.Span>> clients,
        List<GrantGap> gaps,
        List<NodeFailure> failures,
        boolean isMeasuring,
        Optional<Problem> problem) {
    /** The status while no cluster runs. */
    public static final LabStatus NONE =
            new LabStatus(List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), false, Optional.empty());

    /** Returns the reason of each node that has exited by itself, by the node's observer address. */
    public Map<HostPort, Problem> exitReasons() {
        return failures.stream()
                .collect(Collectors.toMap(failure -> observers.get(failure.slot()), NodeFailure::reason));
    }
}
