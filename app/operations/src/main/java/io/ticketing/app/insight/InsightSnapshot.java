package io.ticketing.app.insight;

import io.ticketing.app.diagnosis.Diagnosis;
import io.ticketing.app.diagnosis.ThresholdFindings;
import io.ticketing.app.insight.activity.Activity;
import io.ticketing.app.insight.blocking.Blockers;
import io.ticketing.app.insight.blocking.FairnessReport;
import io.ticketing.app.insight.blocking.WaitGraph;
import io.ticketing.app.insight.contention.Figures;
import io.ticketing.app.insight.contention.HeatMap;
import io.ticketing.app.insight.pattern.PatternFigures;
import io.ticketing.app.insight.series.Series;
import io.ticketing.app.insight.timeline.TimeLineSnapshot;
import io.ticketing.app.threshold.AlarmsSnapshot;
import java.util.List;

/**
 * What can be said at an instant. Immutable.
 *
 * @param atNanos local monotonic instant
 * @param figuresNanos when {@code rows}, {@code blockers} and what goes over time were counted
 * @param query that {@code rows} and {@code timeLine} answer
 * @param rows the figures of all contended subjects, in no order
 * @param events that were seen
 * @param missed events that were not
 * @param leftOut what was given up for lack of room
 * @param heatMap over the window of the query
 * @param queue the average length of the selected key's queue over the last five minutes
 * @param patterns over the query's window for patterns, in no order
 * @param diagnosis what is wrong, without the user's thresholds
 */
public record InsightSnapshot(
        long atNanos,
        long figuresNanos,
        InsightQuery query,
        List<Figures> rows,
        long events,
        long missed,
        LeftOut leftOut,
        WaitGraph graph,
        FairnessReport fairness,
        TimeLineSnapshot timeLine,
        Blockers blockers,
        Activity activity,
        HeatMap heatMap,
        Series queue,
        List<PatternFigures> patterns,
        Diagnosis diagnosis) {
    /** Before anything was seen. */
    public static final InsightSnapshot NONE = new InsightSnapshot(
            0,
            0,
            InsightQuery.FIRST,
            List.of(),
            0,
            0,
            new LeftOut(0, 0, 0, 0),
            WaitGraph.NONE,
            FairnessReport.NONE,
            TimeLineSnapshot.NONE,
            Blockers.NONE,
            Activity.NONE,
            HeatMap.NONE,
            Series.NONE,
            List.of(),
            Diagnosis.NONE);

    /** Returns this snapshot as the last one that there will be. */
    InsightSnapshot interrupted() {
        return new InsightSnapshot(
                atNanos,
                figuresNanos,
                query,
                rows,
                events,
                missed,
                leftOut,
                graph,
                fairness,
                timeLine,
                blockers,
                activity,
                heatMap,
                queue,
                patterns,
                diagnosis.interrupted());
    }

    /** Returns the findings together with the alarms that none of them explains. Whatever shows findings takes them from here. */
    public Diagnosis diagnosisWith(AlarmsSnapshot alarms) {
        return ThresholdFindings.add(diagnosis, alarms, activity);
    }

    /**
     * What was given up for lack of room.
     *
     * @param figures subjects whose figures were, of the grouping that is looked at
     * @param waits that were not followed
     * @param holds that were not followed to their end
     * @param keys that the server had at this moment of its past and did not keep
     */
    public record LeftOut(long figures, long waits, long holds, int keys) {}
}
