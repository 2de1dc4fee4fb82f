package io.ticketing.app.drills.results;

import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.Injection;
import io.ticketing.app.drills.faults.clients.InjectedFault;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Defines an outage, for drills and for the console. It is the longest gap between grants that a cause explains, and a
 * cause is the start of a fault, its end, a new leader, or the whole time of a fault that the cluster endures. A later lull on a busy machine therefore does not take the
 * place of a failover's outage. This class is immutable.
 */
public final class ExplainedGrantGaps {
    private final List<Cause> causes = new ArrayList<>();
    private final boolean isFaultUndated;

    /**
     * Something that may stop the grants.
     *
     * @param sinceNanos the earliest instant at which it may have had that effect
     * @param untilNanos when it ended, if it lasted; otherwise the same as {@code sinceNanos}
     * @param hitsLeader whether a short gap is an outage too, because the leader was affected
     */
    private record Cause(long atNanos, long sinceNanos, long untilNanos, boolean hitsLeader) {
        Cause(long atNanos, long sinceNanos, boolean hitsLeader) {
            this(atNanos, sinceNanos, sinceNanos, hitsLeader);
        }

        boolean explains(GrantGap gap) {
            return gap.mayResultFrom(sinceNanos) || gap.overlaps(new GrantGap(sinceNanos, untilNanos));
        }
    }

    /** Collects the causes from the faults of nodes and of clients, and from the instants at which new leaders were seen. */
    public ExplainedGrantGaps(Collection<Injection> ofNodes, List<InjectedFault> ofClients, List<Long> newLeaders) {
        ofNodes.forEach(this::addFault);
        ofClients.forEach(fault -> addFault(fault.startNanos(), fault.endNanos(), false));
        // A new leader may be seen only after its first grants, so its gap may have ended earlier.
        newLeaders.forEach(at -> causes.add(new Cause(at, at - GrantGap.EFFECT_NANOS, true)));
        // An operator may cause the fault long after confirming it, and without a new leader nothing else dates it.
        isFaultUndated = newLeaders.isEmpty() && ofNodes.stream().anyMatch(fault -> fault.fault() == Fault.BY_HAND);
    }

    private void addFault(Injection fault) {
        if (fault.fault().isEndured()) {
            causes.add(new Cause(
                    fault.atNanos(), fault.atNanos(), fault.undoneNanos().orElse(Long.MAX_VALUE), false));
            addFault(OptionalLong.empty(), fault.undoneNanos(), false);
        } else {
            addFault(OptionalLong.of(fault.atNanos()), fault.undoneNanos(), fault.onLeader());
        }
    }

    private void addFault(OptionalLong start, OptionalLong end, boolean hitsLeader) {
        start.ifPresent(at -> causes.add(new Cause(at, at, hitsLeader)));
        end.ifPresent(at -> causes.add(new Cause(at, at, false)));
    }

    /** Returns whether any cause explains the gap. */
    public boolean explain(GrantGap gap) {
        return causes.stream().anyMatch(cause -> cause.explains(gap));
    }

    /** Returns the outage of each cause that has one among these gaps. Causes can share an outage. */
    public Stream<GrantGap> among(Collection<GrantGap> gaps) {
        return causes.stream()
                .flatMap(cause -> GrantGap.longest(gaps.stream().filter(cause::explains))
                        .filter(gap -> cause.hitsLeader || gap.isNotable())
                        .stream())
                .distinct();
    }

    /**
     * Returns whether a drill counts the gap for its fault, and not for the recovery.
     *
     * @param undoneNanos when the last fault was undone, or the end of the drill if it was not
     */
    public boolean explainDuringFault(GrantGap gap, long undoneNanos) {
        return gap.fromNanos() <= undoneNanos
                && (causes.stream().anyMatch(cause -> cause.atNanos < undoneNanos && cause.explains(gap))
                        || lastedUntil(gap, undoneNanos)
                        || isFaultUndated);
    }

    /** Returns whether the gap was already notable at this instant, and had not ended. */
    public static boolean lastedUntil(GrantGap gap, long nanos) {
        return gap.toNanos() >= nanos && nanos - gap.fromNanos() > GrantGap.NOTABLE_NANOS;
    }
}
