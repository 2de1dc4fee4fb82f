package io.ticketing.app.insight;

import io.ticketing.app.diagnosis.Diagnostician;
import io.ticketing.app.diagnosis.Observations;
import io.ticketing.app.insight.activity.Activity;
import io.ticketing.app.insight.activity.ActivityCounter;
import io.ticketing.app.insight.blocking.Blockages;
import io.ticketing.app.insight.blocking.BlockerFinder;
import io.ticketing.app.insight.blocking.Blockers;
import io.ticketing.app.insight.blocking.Fairness;
import io.ticketing.app.insight.blocking.WaitGraphBuilder;
import io.ticketing.app.insight.contention.Contention;
import io.ticketing.app.insight.contention.Figures;
import io.ticketing.app.insight.contention.HeatCounter;
import io.ticketing.app.insight.contention.HeatMap;
import io.ticketing.app.insight.locks.Holdings;
import io.ticketing.app.insight.locks.Limits;
import io.ticketing.app.insight.locks.LockTracker;
import io.ticketing.app.insight.locks.OpenWaits;
import io.ticketing.app.insight.pattern.PatternFigures;
import io.ticketing.app.insight.pattern.PatternStatistics;
import io.ticketing.app.insight.series.Series;
import io.ticketing.app.insight.series.TimeWindow;
import io.ticketing.app.insight.timeline.TimeLine;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Holds all statistics of one server, and the tracker that feeds them. This class is not thread-safe. */
final class Statistics {
    private static final long SECOND = 1_000_000_000L;

    final LockTracker tracker;
    final ActivityCounter activity;
    final PatternStatistics patterns;
    final Diagnostician diagnostician;
    private final TimeLine timeLine;
    private final Contention contention;
    private final Fairness fairness;
    private final Blockages blockages;
    private final Holdings holdings;
    private final Map<TimeWindow, HeatCounter> heat = new EnumMap<>(TimeWindow.class);
    private final WaitGraphBuilder graph = new WaitGraphBuilder();
    private @Nullable Counted counted;

    private record Counted(
            long atNanos,
            InsightQuery query,
            List<Figures> rows,
            Blockers blockers,
            Activity activity,
            HeatMap heatMap,
            Series queue,
            List<PatternFigures> patterns) {}

    Statistics(Limits limits) {
        tracker = new LockTracker(limits);
        activity = tracker.listen(new ActivityCounter(tracker.coverage()));
        patterns = tracker.listen(new PatternStatistics(tracker));
        timeLine = tracker.listen(new TimeLine(tracker, limits.bars(), limits.focusBars()));
        contention = tracker.listen(new Contention(limits, tracker.openWaits()));
        fairness = tracker.listen(new Fairness(tracker.queues()));
        blockages = tracker.listen(new Blockages(tracker, limits.waits()));
        holdings = new Holdings(tracker);
        for (TimeWindow window : TimeWindow.values()) {
            heat.put(window, tracker.listen(new HeatCounter(window, limits.keys(), tracker.coverage())));
        }
        diagnostician = new Diagnostician(new Observations(
                tracker, holdings, blockages, contention, heat(TimeWindow.FIVE_MINUTES), patterns, activity));
    }

    /**
     * Returns a snapshot. The wait graph and the timeline are always current. The other parts are recomputed once a
     * second, or when the query changes.
     */
    InsightSnapshot snapshot(InsightQuery query, long nowNanos) {
        timeLine.focusOn(query.focus());
        Counted slow = counted != null && query.equals(counted.query()) && nowNanos - counted.atNanos() < SECOND
                ? counted
                : count(query, nowNanos);
        counted = slow;
        return new InsightSnapshot(
                nowNanos,
                slow.atNanos(),
                query,
                slow.rows(),
                tracker.events(),
                tracker.missedEvents(),
                new InsightSnapshot.LeftOut(
                        contention.leftOut(query.grouping()),
                        tracker.queues().leftOut(),
                        tracker.holds().leftOut(),
                        tracker.keysLeftOut()),
                graph.build(tracker, nowNanos),
                fairness.report(),
                timeLine.snapshot(nowNanos),
                slow.blockers(),
                slow.activity(),
                slow.heatMap(),
                slow.queue(),
                slow.patterns(),
                diagnostician.diagnosis());
    }

    private Counted count(InsightQuery query, long nowNanos) {
        OpenWaits open = tracker.openWaits();
        patterns.update(nowNanos);
        return new Counted(
                nowNanos,
                query,
                contention.figures(
                        query.grouping(), query.window(), tracker.coverage().fromNanos(nowNanos), nowNanos),
                new BlockerFinder(tracker, holdings, blockages, heat(TimeWindow.MINUTE), nowNanos).find(),
                activity.read(open, nowNanos),
                heat(query.window()).read(open.byKey(nowNanos), nowNanos),
                query.selected()
                        .map(key -> heat(TimeWindow.FIVE_MINUTES).queue(key, open, nowNanos))
                        .orElse(Series.NONE),
                patterns.figures(query.patternWindow(), nowNanos));
    }

    private HeatCounter heat(TimeWindow window) {
        return Objects.requireNonNull(heat.get(window));
    }
}
