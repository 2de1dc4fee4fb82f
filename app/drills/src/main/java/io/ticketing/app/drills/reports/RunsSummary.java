package io.ticketing.app.drills.reports;

import io.ticketing.app.drills.results.DrillResult;
import io.ticketing.app.drills.results.Median;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * Summarizes several runs of one drill. Times are in milliseconds.
 *
 * @param runsWithLockedKeys the number of runs in which a key stayed locked for a whole lease
 * @param runsJudgedForLockedKeys the number of runs in which that could be determined
 */
record RunsSummary(
        int runs,
        long violations,
        long runsWithLockedKeys,
        long runsJudgedForLockedKeys,
        Median outage,
        Median worstKeyOutage,
        Median newLeader,
        Median firstGrant) {
    /** Summarizes at least one run. */
    static RunsSummary of(List<DrillResult> results) {
        return new RunsSummary(
                results.size(),
                results.stream().mapToLong(result -> result.violations().size()).sum(),
                results.stream()
                        .filter(result -> result.lockedKeys().orElse(0) > 0)
                        .count(),
                results.stream()
                        .filter(result -> result.lockedKeys().isPresent())
                        .count(),
                median(results, DrillResult::outageMillis),
                median(results, DrillResult::worstKeyOutageMillis),
                median(results, result -> Median.orNever(result.newLeaderMillis())),
                median(results, result -> Median.orNever(result.firstGrantMillis())));
    }

    private static Median median(List<DrillResult> results, ToDoubleFunction<DrillResult> figure) {
        return Median.of(results.stream().mapToDouble(figure).boxed().toList());
    }
}
