package io.ticketing.app.drill;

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

/**
 * Computes a drill's result from its recorded requests and replies. It has no side effects.
 *
 * @param history the requests and replies to check for violations
 * @param counts the statistics of all operations, which may be more than {@code history} contains
 * @param undoneNanos when the fault was undone, or the end of the drill if it was not
 */
record Measurements(
        History history,
        OperationCounts counts,
        long undoneNanos,
        long endNanos,
        Injection injection,
        List<LeaderSighting> leaders) {
    private static final double NANOS_PER_MILLI = 1_000_000.0;

    DrillResult result(QueueProbe.Order queue) {
        return result(queue, List.of());
    }

    DrillResult result(QueueProbe.Order queue, List<Injection> otherFaults) {
        Verdict verdict = HistoryChecker.STRICT.check(history);
        GrantGap outage = sinceFault(counts.grants(), undoneNanos);
        Map<String, Double> keyOutages = keyOutages();
        return new DrillResult(
                injection,
                otherFaults,
                outage.millis(),
                undoneOutageMillis(),
                keyOutages,
                lockedKeys(keyOutages, Math.max(outage.millis(), undoneOutageMillis())),
                newLeaderMillis(),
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

    private boolean isUndone() {
        return undoneNanos < endNanos;
    }

    private double undoneOutageMillis() {
        return isUndone() ? longest(counts.grants(), undoneNanos, endNanos).millis() : 0;
    }

    /** Returns the longest period without a grant, starting the search at the last grant before the fault. */
    private GrantGap sinceFault(GrantTimestamps grants, long untilNanos) {
        return longest(grants, grants.lastUpTo(injection.atNanos(), counts.startNanos()), untilNanos);
    }

    /**
     * Returns the longest period without a grant that began between these instants. The period after the last grant
     * lasts until the end of the drill.
     */
    private GrantGap longest(GrantTimestamps grants, long fromNanos, long untilNanos) {
        GrantGap longest = new GrantGap(fromNanos, fromNanos);
        long lastNanos = fromNanos;
        for (long atNanos : grants.after(fromNanos)) {
            longest = longer(longest, lastNanos, atNanos, untilNanos);
            lastNanos = atNanos;
        }
        return longer(longest, lastNanos, Math.max(endNanos, lastNanos), untilNanos);
    }

    private static GrantGap longer(GrantGap longest, long fromNanos, long toNanos, long untilNanos) {
        GrantGap next = new GrantGap(fromNanos, toNanos);
        return fromNanos <= untilNanos && next.millis() > longest.millis() ? next : longest;
    }

    private Map<String, Double> keyOutages() {
        Map<String, Double> outages = new TreeMap<>();
        counts.grantsOfKeys()
                .forEach((key, grants) ->
                        outages.put(key, sinceFault(grants, endNanos).millis()));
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

    private OptionalLong newLeaderMillis() {
        return leaders.stream()
                .filter(change -> change.atNanos() > injection.atNanos())
                .mapToLong(change -> Math.round((change.atNanos() - injection.atNanos()) / NANOS_PER_MILLI))
                .findFirst();
    }

    private OptionalLong firstGrantMillis(GrantGap outage) {
        return outage.toNanos() >= endNanos
                ? OptionalLong.empty()
                : OptionalLong.of(Math.max(0, Math.round((outage.toNanos() - injection.atNanos()) / NANOS_PER_MILLI)));
    }
}
