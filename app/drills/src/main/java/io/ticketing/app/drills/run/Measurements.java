package io.ticketing.app.drills.run;

import io.ticketing.app.drills.faults.Injection;
import io.ticketing.app.drills.results.DrillResult;
import io.ticketing.app.drills.results.ExplainedGrantGaps;
import io.ticketing.app.drills.results.GrantGap;
import io.ticketing.history.History;
import io.ticketing.history.HistoryChecker;
import io.ticketing.history.Verdict;
import io.ticketing.history.Violation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Computes a drill's result from its recorded requests and replies. It has no side effects.
 *
 * @param history the requests and replies to check for violations
 * @param counts the statistics of all operations, which may be more than {@code history} contains
 * @param undoneNanos when the fault was undone, or the end of the drill if it was not
 * @param leaders the instants at which a node was first seen to lead
 */
record Measurements(
        History history,
        OperationCounts counts,
        long undoneNanos,
        long endNanos,
        Injection injection,
        List<Long> leaders) {
    private static final double NANOS_PER_MILLI = 1_000_000.0;

    DrillResult result(QueueProbe.Order queue) {
        return result(queue, List.of());
    }

    DrillResult result(QueueProbe.Order queue, List<Injection> otherFaults) {
        Verdict verdict = HistoryChecker.STRICT.check(history);
        List<Injection> faults =
                Stream.concat(Stream.of(injection), otherFaults.stream()).toList();
        ExplainedGrantGaps outages = new ExplainedGrantGaps(faults, List.of(), newLeaders());
        List<GrantGap> gaps = gapsSinceFault(counts.grants());
        GrantGap outage = longest(gaps.stream().filter(gap -> outages.explainDuringFault(gap, undoneNanos)));
        Map<String, Double> keyOutages = keyOutages();
        return new DrillResult(
                injection,
                otherFaults,
                outage.millis(),
                recoveryOutage(gaps, outages, outage).millis(),
                unexplainedPauseMillis(gaps, outages),
                keyOutages,
                isNetworkSlow(faults)
                        ? OptionalInt.empty()
                        : lockedKeys(keyOutages, longest(gaps.stream()).millis()),
                newLeaderMillis(),
                OptionalInt.of(newLeaders().size()),
                firstGrantMillis(outage),
                counts.acquires(),
                counts.releases(),
                queue.asked(),
                queue.granted(),
                history.operations().size(),
                verdict instanceof Verdict.Broken(List<Violation> violations) ? violations : List.of(),
                verdict instanceof Verdict.GaveUp gaveUp ? Optional.of(gaveUp.problem()) : Optional.empty(),
                counts.grantsPerTenth(endNanos),
                counts.tenthOf(injection.atNanos()),
                isUndone() ? OptionalInt.of(counts.tenthOf(undoneNanos)) : OptionalInt.empty());
    }

    /** On a slow network, an ordinary queue can take as long as a lease, so a locked key cannot be recognized. */
    private static boolean isNetworkSlow(List<Injection> faults) {
        return faults.stream().anyMatch(fault -> fault.delayMillis().isPresent());
    }

    private boolean isUndone() {
        return undoneNanos < endNanos;
    }

    private boolean isOfRecovery(GrantGap gap, ExplainedGrantGaps outages) {
        return isUndone()
                && gap.toNanos() > undoneNanos
                && (outages.explain(gap) || ExplainedGrantGaps.lastedUntil(gap, endNanos));
    }

    /** The fault's own outage is not counted again if it outlasts the fault, unless the cluster never recovered. */
    private GrantGap recoveryOutage(List<GrantGap> gaps, ExplainedGrantGaps outages, GrantGap outage) {
        return longest(gaps.stream()
                .filter(gap -> isOfRecovery(gap, outages))
                .filter(gap -> !gap.equals(outage) || ExplainedGrantGaps.lastedUntil(gap, endNanos)));
    }

    private OptionalLong unexplainedPauseMillis(List<GrantGap> gaps, ExplainedGrantGaps outages) {
        return gaps.stream()
                .filter(GrantGap::isNotable)
                .filter(gap -> !outages.explainDuringFault(gap, undoneNanos) && !isOfRecovery(gap, outages))
                .mapToLong(gap -> Math.round(gap.millis()))
                .max();
    }

    /** Returns the periods without a grant, from the last grant before the fault until the end of the drill. */
    private List<GrantGap> gapsSinceFault(GrantTimestamps grants) {
        long lastNanos = grants.lastUpTo(injection.atNanos(), counts.startNanos());
        return GrantGap.between(lastNanos, grants.after(lastNanos), endNanos).stream()
                .filter(gap -> gap.fromNanos() <= endNanos)
                .toList();
    }

    private GrantGap longest(Stream<GrantGap> gaps) {
        return GrantGap.longest(gaps).orElseGet(() -> new GrantGap(injection.atNanos(), injection.atNanos()));
    }

    private Map<String, Double> keyOutages() {
        Map<String, Double> outages = new TreeMap<>();
        counts.grantsOfKeys()
                .forEach((key, grants) -> outages.put(
                        key, longest(gapsSinceFault(grants).stream()).millis()));
        return outages;
    }

    /**
     * Counts the keys that stayed locked for a whole lease because the reply to their grant was lost. Other keys are
     * idle for almost as long, because all workers end up queueing for the locked key, so a key counts only if a worker
     * waited at least half a lease for it. After an outage of half a lease or more, locked and idle keys cannot be
     * distinguished, and the result is empty.
     */
    private OptionalInt lockedKeys(Map<String, Double> keyOutages, double outageMillis) {
        double leaseMillis = counts.leaseNanos() / NANOS_PER_MILLI;
        if (outageMillis >= leaseMillis / 2) {
            return OptionalInt.empty();
        }
        return OptionalInt.of((int) keyOutages.entrySet().stream()
                .filter(key -> key.getValue() >= leaseMillis)
                .filter(key -> counts.longestWaitNanos(key.getKey()) >= counts.leaseNanos() / 2)
                .count());
    }

    private List<Long> newLeaders() {
        return leaders.stream().filter(at -> at > injection.atNanos()).toList();
    }

    private OptionalLong newLeaderMillis() {
        return newLeaders().stream()
                .mapToLong(at -> Math.round((at - injection.atNanos()) / NANOS_PER_MILLI))
                .findFirst();
    }

    private OptionalLong firstGrantMillis(GrantGap outage) {
        return outage.toNanos() >= endNanos
                ? OptionalLong.empty()
                : OptionalLong.of(Math.max(0, Math.round((outage.toNanos() - injection.atNanos()) / NANOS_PER_MILLI)));
    }
}
