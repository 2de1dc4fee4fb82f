package io.ticketing.app.console.views.cluster;

import io.ticketing.app.drills.faults.Injection;
import io.ticketing.app.drills.faults.clients.InjectedFault;
import io.ticketing.app.drills.run.GrantGap;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The instants at which faults began, and those at which they were undone or over. */
record FaultTimes(List<Long> starts, List<Long> ends) {
    static FaultTimes of(Collection<Injection> ofNodes, List<InjectedFault> ofClients) {
        return new FaultTimes(
                Stream.concat(
                                ofNodes.stream().map(Injection::atNanos),
                                ofClients.stream().flatMap(fault -> fault.startNanos().stream()
                                        .boxed()))
                        .toList(),
                Stream.concat(
                                ofNodes.stream().map(Injection::undoneNanos),
                                ofClients.stream().map(InjectedFault::endNanos))
                        .flatMap(end -> end.stream().boxed())
                        .toList());
    }

    /** Returns whether a fault began or ended in this period, or so shortly before it that its effect was still due. */
    boolean affect(long fromNanos, long toNanos) {
        return Stream.concat(starts.stream(), ends.stream())
                .anyMatch(at -> at >= fromNanos - GrantGap.EFFECT_NANOS && at <= toNanos);
    }

    Optional<Long> lastStart() {
        return starts.stream().max(Comparator.naturalOrder());
    }
}
