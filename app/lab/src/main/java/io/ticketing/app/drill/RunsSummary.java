package io.ticketing.app.drill;

import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * What several runs of one drill came to, in milliseconds. Pure.
 *
 * @param runsWithLockedKeys in how many runs a key stayed locked for a whole lease
 * @param runsJudgedForLockedKeys in how many runs that could be told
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
    /** Of at least one run. */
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
