package io.ticketing.app.operations.analysis;

import io.ticketing.app.operations.analysis.account.ClientBalance;
import io.ticketing.app.operations.analysis.alarms.AlarmsSnapshot;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.engine.ThresholdFindings;
import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.analysis.series.Series;
import io.ticketing.app.operations.analysis.statistics.activity.Activity;
import io.ticketing.app.operations.analysis.statistics.blocking.Blockers;
import io.ticketing.app.operations.analysis.statistics.blocking.FairnessReport;
import io.ticketing.app.operations.analysis.statistics.blocking.WaitGraph;
import io.ticketing.app.operations.analysis.statistics.contention.ContentionStatistics;
import io.ticketing.app.operations.analysis.statistics.contention.HeatMap;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternSummary;
import io.ticketing.app.operations.analysis.statistics.timeline.TimelineSnapshot;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The statistics and the findings at one instant. Instances are immutable.
 *
 * @param atNanos when the snapshot was taken, from the local monotonic clock
 * @param statisticsNanos when {@code rows}, {@code blockers} and the time series were computed
 * @param findingsNanos the moment that the findings about keys tell of
 * @param lastSeenNanos when the keys were last known, if they have stopped arriving
 * @param lastAnalysedNanos up to when the events are known, if that is not the present
 * @param query the query that {@code rows} and {@code timeline} answer
 * @param rows the statistics of each contended key, in no particular order
 * @param events the number of events that were seen
 * @param missed the number of events that were missed
 * @param leftOut what was dropped because of size limits
 * @param heatMap the heat map for the query's window
 * @param queue the average length of the selected key's queue over the last five minutes
 * @param patterns the statistics of each key pattern, such as {@code user:*}, for the query's window, in no
 *     particular order
 * @param clients the account of each client, for the same window
 * @param selected what is known about the selected key
 * @param clientFacts what is known about the query's client
 * @param holds the facts about the holds of the query's examined keys
 * @param diagnosis the findings, without the alarms of the user's thresholds
 * @param list the incidents and warnings of the journal and of this analysis, also those that have ended
 * @param missing the statistics that an internal error has cost, or all while they are {@linkplain #isAwaited awaited}. They are empty, which views must not show as a result
 */
public record InsightSnapshot(
        long atNanos,
        long statisticsNanos,
        long findingsNanos,
        OptionalLong lastSeenNanos,
        OptionalLong lastAnalysedNanos,
        InsightQuery query,
        List<ContentionStatistics> rows,
        long events,
        long missed,
        LeftOut leftOut,
        WaitGraph graph,
        FairnessReport fairness,
        TimelineSnapshot timeline,
        Blockers blockers,
        Activity activity,
        HeatMap heatMap,
        Series queue,
        List<PatternSummary> patterns,
        List<ClientBalance> clients,
        KeyFacts selected,
        ClientFacts clientFacts,
        Map<Key, HoldFacts> holds,
        Diagnosis diagnosis,
        IncidentList list,
        Set<Statistic> missing) {
    /** The snapshot before anything has been observed. */
    public static final InsightSnapshot NONE = empty(Diagnosis.NONE, Set.of());

    /** The snapshot of an analysis that has stopped. */
    public static final InsightSnapshot STOPPED = empty(Diagnosis.STOPPED, Set.of(Statistic.values()));

    /** Stands for the statistics of a server whose events have not caught up with its keys for the first time. */
    static final InsightSnapshot AWAITED = empty(Diagnosis.NONE, Set.of(Statistic.values()));

    private static InsightSnapshot empty(Diagnosis diagnosis, Set<Statistic> missing) {
        return new InsightSnapshot(
                0,
                0,
                0,
                OptionalLong.empty(),
                OptionalLong.empty(),
                InsightQuery.DEFAULT,
                List.of(),
                0,
                0,
                new LeftOut(0, 0, 0, 0),
                WaitGraph.NONE,
                FairnessReport.NONE,
                TimelineSnapshot.NONE,
                Blockers.NONE,
                Activity.NONE,
                HeatMap.NONE,
                Series.NONE,
                List.of(),
                List.of(),
                KeyFacts.NONE,
                ClientFacts.NONE,
                Map.of(),
                diagnosis,
                IncidentList.NONE,
                missing);
    }

    /** Returns whether there are no statistics yet, because the events are still on their way. */
    public boolean isAwaited() {
        return missing.equals(AWAITED.missing) && !diagnosis.scope().hasStopped();
    }

    /** Returns these statistics, which stay at their moment, beside a newer diagnosis. */
    InsightSnapshot standingStill(Diagnosis next, IncidentList listed, OptionalLong lastKeysNanos, long nowNanos) {
        return new InsightSnapshot(
                nowNanos,
                statisticsNanos,
                findingsNanos,
                lastKeysNanos,
                OptionalLong.of(isAwaited() ? nowNanos : analysedAt(atNanos)),
                query,
                rows,
                events,
                missed,
                leftOut,
                graph,
                fairness,
                timeline,
                blockers,
                activity,
                heatMap,
                queue,
                patterns,
                clients,
                selected,
                clientFacts,
                holds,
                next,
                listed,
                missing);
    }

    /**
     * Returns the moment at which views show the locks. That is the present, except while no keys arrive. Then every age,
     * countdown and total stands still where it was last known, because a hold may have ended since, and a new leader
     * may have prolonged its lease.
     */
    public long seenAt(long nowNanos) {
        return Math.min(nowNanos, lastSeenNanos.orElse(nowNanos));
    }

    /**
     * Returns the moment that the statistics and findings tell of. It is before {@link #seenAt} while the events lag behind
     * the keys, and what was going on then must not be shown as still going on.
     */
    public long analysedAt(long nowNanos) {
        return Math.min(seenAt(nowNanos), lastAnalysedNanos.orElse(nowNanos));
    }

    /** Returns how far the holds of an active finding are known to have gone on since its figures were taken. */
    public long nanosSinceFiguresOf(Finding finding, long nowNanos) {
        return Math.max(
                0,
                finding.isFromJournal()
                        ? seenAt(nowNanos)
                                - diagnosis
                                        .judged()
                                        .map(Diagnosis.Judged::atNanos)
                                        .orElse(nowNanos)
                        : analysedAt(nowNanos) - findingsNanos);
    }

    /**
     * Returns the findings together with the threshold alarms that none of them explains. All code that shows problems
     * should use this method.
     */
    public Diagnosis diagnosisWith(AlarmsSnapshot alarms) {
        return ThresholdFindings.add(diagnosis, alarms, activity);
    }

    /**
     * Counts what was dropped because of size limits.
     *
     * @param subjects the keys whose statistics were evicted
     * @param waits the waits that were not tracked
     * @param holds the holds that were not tracked to their end
     * @param keys the keys that the server had at this point in time but did not keep in its history
     */
    public record LeftOut(long subjects, long waits, long holds, int keys) {}
}
