package io.ticketing.app.drill;

import java.util.List;
import java.util.OptionalDouble;

/**
 * A result that is kept. The names of its components, and of theirs, are those of the stored JSON.
 *
 * @param wallMillis when the drill ended, since 1970
 * @param release of the servers
 * @param combined whether other faults had a part in it
 */
public record DrillRecord(long wallMillis, String release, Setup setup, boolean combined, DrillResult result) {
    private static final int BASELINE_RUNS = 5;
    /** Election time-outs are random, and short gaps are mostly noise: a regression exceeds both. */
    private static final double REGRESSION_FACTOR = 1.5;

    private static final double REGRESSION_MILLIS = 200;

    /** What besides the fault has to be the same for two results to be compared. */
    public record Setup(String cluster, int nodes, int workers, int keys, long holdMillis) {
        static Setup of(String cluster, int nodes, DrillPlan plan) {
            return new Setup(
                    cluster, nodes, plan.workers(), plan.keys(), plan.hold().toMillis());
        }
    }

    /**
     * The median gap of the last drills of its kind, in milliseconds, if its own is much longer.
     *
     * @param all newest first
     */
    public OptionalDouble regressedFrom(List<DrillRecord> all) {
        List<Double> gaps = all.stream()
                .filter(other -> other.wallMillis < wallMillis && isLike(other))
                .limit(BASELINE_RUNS)
                .map(other -> other.result.outageMillis())
                .toList();
        double usual =
                gaps.isEmpty() ? Double.POSITIVE_INFINITY : Median.of(gaps).middle();
        return result.outageMillis() > Math.max(usual * REGRESSION_FACTOR, usual + REGRESSION_MILLIS)
                ? OptionalDouble.of(usual)
                : OptionalDouble.empty();
    }

    /** Clients that are cut off wait for as long as the cut lasts, which says nothing of the cluster. */
    private boolean isLike(DrillRecord other) {
        Injection mine = result.injection();
        Injection theirs = other.result.injection();
        return !combined
                && !other.combined
                && setup.equals(other.setup)
                && mine.fault() == theirs.fault()
                && mine.onLeader() == theirs.onLeader()
                && mine.fault() != Fault.CUT_CLIENTS;
    }
}
