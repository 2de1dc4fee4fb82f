package io.ticketing.app.drill;

import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * How the {@link Lab} stands. Immutable.
 *
 * @param observers of its nodes in slot order; empty while there is no cluster
 * @param faults by slot; a process that has ended, for whatever reason, has {@link Fault#SIGKILL}
 * @param injections the latest, oldest first
 * @param clients what each client of the steady load got lately
 * @param problem why the last click did nothing
 */
public record LabStatus(
        List<HostPort> observers,
        List<Set<Fault>> faults,
        List<Injection> injections,
        List<List<ClientSpans.Span>> clients,
        boolean isMeasuring,
        Optional<Problem> problem) {
    /** No cluster. */
    public static final LabStatus NONE =
            new LabStatus(List.of(), List.of(), List.of(), List.of(), false, Optional.empty());
}
