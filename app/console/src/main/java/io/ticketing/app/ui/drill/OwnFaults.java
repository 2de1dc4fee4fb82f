package io.ticketing.app.ui.drill;

import io.ticketing.app.drill.Fault;
import io.ticketing.app.drill.ReportText;
import io.ticketing.app.state.NodeState;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * What this console does on purpose to the cluster that it shows. The observer port cannot see all of it: a leader that is cut from its
 * clients looks idle. Immutable.
 *
 * @param isDrillRunning whether a drill runs, in whatever phase
 * @param bySlot the faults in force at each node of the local cluster; empty for any other server
 */
public record OwnFaults(boolean isDrillRunning, List<Set<Fault>> bySlot) {
    /** Nothing is done to the server. */
    public static final OwnFaults NONE = new OwnFaults(false, List.of());

    /** Returns whether a drill runs or a fault is in force. */
    public boolean any() {
        return isDrillRunning || bySlot.stream().anyMatch(faults -> !faults.isEmpty());
    }

    /** Returns each fault as its button names it, with its node: "Cut from clients (n0)". */
    public List<String> named() {
        return IntStream.range(0, bySlot.size())
                .boxed()
                .flatMap(slot -> bySlot.get(slot).stream()
                        .sorted()
                        .map(fault -> ReportText.SPOKEN.action(fault) + " (" + NodeState.nameOf(slot) + ")"))
                .toList();
    }
}
