package io.ticketing.app.drill;

import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * An immutable snapshot of the state of the {@link Lab}.
 *
 * @param observers the observer addresses of the nodes in slot order; empty while there is no cluster
 * @param faults the active faults by slot; a process that has exited for any reason has {@link Fault#SIGKILL}
 * @param injections the most recent faults, oldest first
 * @param clients the recent spans of each client of the steady load
 * @param problem why the last attempt to inject or undo a fault failed
 */
public record LabStatus(
        List<HostPort> observers,
        List<Set<Fault>> faults,
        List<Injection> injections,
        List<List<ClientSpans.Span>> clients,
        boolean isMeasuring,
        Optional<Problem> problem) {
    /** The status while no cluster runs. */
    public static final LabStatus NONE =
            new LabStatus(List.of(), List.of(), List.of(), List.of(), false, Optional.empty());
}
