package io.ticketing.app.drills.results;

import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.Injection;
import java.util.List;
import java.util.OptionalDouble;

/**
 * A stored drill result. The names of its components, including nested ones, are the field names of the stored JSON.
 *
 * @param wallMillis when the drill ended, in milliseconds since 1970
 * @param release the version of the servers
 * @param combined whether other faults were active at the same time
 */
public record DrillRecord(long wallMillis, String release, Setup setup, boolean combined, DrillResult result) {
    private static final int BASELINE_RUNS = 5;
    /**
     * An outage is a regression only if it exceeds the median of earlier drills by both this factor and
     * {@link #REGRESSION_MILLIS}, because election timeouts are random and short outages are mostly noise.
     */
    private static final double REGRESSION_FACTOR = 1.5;

    private static final double REGRESSION_MILLIS = 200;

    /** The parameters, apart from the fault, that must be equal for two results to be comparable. */
    public record Setup(String cluster, int nodes, int workers, int keys, long holdMillis) {
        public static Setup of(String cluster, int nodes, DrillPlan plan) {
            return new Setup(
                    cluster, nodes, plan.workers(), plan.keys(), plan.hold().toMillis());
        }
    }

    /**
     * Returns the median outage of the last comparable drills, in milliseconds, if this drill's outage is much longer.
     *
     * @param all the stored results, newest first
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

    /**
     * Returns whether the two results are comparable. Drills that cut clients off from a node are never comparable,
     * because the clients then wait as long as the cut lasts, however well the cluster works.
     */
    private boolean isLike(DrillRecord other) {
        Injection mine = result.injection();
        Injection theirs = other.result.injection();
        return !combined
                && !other.combined
                && setup.equals(other.setup)
                && mine.fault() == theirs.fault()
                && mine.onLeader() == theirs.onLeader()
                && mine.delayMillis().equals(theirs.delayMillis())
                && mine.fault() != Fault.CUT_CLIENTS;
    }
}
