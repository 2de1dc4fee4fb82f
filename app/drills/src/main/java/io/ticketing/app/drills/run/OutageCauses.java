package io.ticketing.app.drills.run;

import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.Injection;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Decides which gaps between grants a drill's faults explain. Only those are outages, so a later lull on a busy machine
 * does not take the place of the failover's outage.
 *
 * @param undoneNanos when the last fault was undone, or the end of the drill if it was not
 * @param newLeaders the leaders that were seen after the measurement's first fault
 */
record OutageCauses(List<Injection> faults, long undoneNanos, long endNanos, List<LeaderSighting> newLeaders) {
    /** Returns whether the gap is an outage that began while a fault was active. */
    boolean explainDuringFault(GrantGap gap) {
        return gap.fromNanos() <= undoneNanos
                && (faultInstants().anyMatch(gap::mayResultFrom)
                        || leaderInstants().filter(at -> at <= undoneNanos).anyMatch(at -> precedesLeader(gap, at))
                        || lastedUntil(gap, undoneNanos)
                        || isFaultTimeUnknown());
    }

    /** Returns whether the gap is an outage that the undoing of the last fault, or a leader change after it, explains. */
    boolean explainDuringRecovery(GrantGap gap) {
        return undoneNanos < endNanos
                && gap.toNanos() > undoneNanos
                && (gap.mayResultFrom(undoneNanos)
                        || leaderInstants().anyMatch(at -> precedesLeader(gap, at))
                        || neverEnded(gap));
    }

    boolean neverEnded(GrantGap gap) {
        return lastedUntil(gap, endNanos);
    }

    private static boolean lastedUntil(GrantGap gap, long nanos) {
        return gap.toNanos() >= nanos && nanos - gap.fromNanos() > GrantGap.NOTABLE_NANOS;
    }

    private LongStream faultInstants() {
        return faults.stream()
                .flatMapToLong(fault -> LongStream.concat(
                        LongStream.of(fault.atNanos()),
                        fault.undoneNanos().stream().filter(at -> at < undoneNanos)));
    }

    private LongStream leaderInstants() {
        return newLeaders.stream().mapToLong(LeaderSighting::atNanos);
    }

    /** The drill may learn of a new leader only after that leader's first grants, so the gap may have ended earlier. */
    private static boolean precedesLeader(GrantGap gap, long seenNanos) {
        return gap.mayResultFrom(seenNanos - GrantGap.EFFECT_NANOS);
    }

    /** An operator may cause the fault long after confirming it, and without a new leader nothing else dates it. */
    private boolean isFaultTimeUnknown() {
        return newLeaders.isEmpty() && faults.stream().anyMatch(fault -> fault.fault() == Fault.BY_HAND);
    }
}
