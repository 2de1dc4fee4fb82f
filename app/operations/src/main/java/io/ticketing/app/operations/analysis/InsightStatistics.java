package io.ticketing.app.operations.analysis;

import io.ticketing.app.operations.analysis.account.ClientBalance;
import io.ticketing.app.operations.analysis.attribution.Account;
import io.ticketing.app.operations.analysis.findings.DiagnosisEngine;
import io.ticketing.app.operations.analysis.findings.Observations;
import io.ticketing.app.operations.analysis.locks.InsightLimits;
import io.ticketing.app.operations.analysis.locks.KeysByClient;
import io.ticketing.app.operations.analysis.locks.LockTracker;
import io.ticketing.app.operations.analysis.locks.OpenWaits;
import io.ticketing.app.operations.analysis.nodes.NodeAbsences;
import io.ticketing.app.operations.analysis.series.Series;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.analysis.statistics.activity.Activity;
import io.ticketing.app.operations.analysis.statistics.activity.ActivityCounter;
import io.ticketing.app.operations.analysis.statistics.blocking.BlockageTracker;
import io.ticketing.app.operations.analysis.statistics.blocking.BlockerFinder;
import io.ticketing.app.operations.analysis.statistics.blocking.Blockers;
import io.ticketing.app.operations.analysis.statistics.blocking.FairnessChecker;
import io.ticketing.app.operations.analysis.statistics.blocking.WaitGraphBuilder;
import io.ticketing.app.operations.analysis.statistics.contention.ContentionStatistics;
import io.ticketing.app.operations.analysis.statistics.contention.ContentionTracker;
import io.ticketing.app.operations.analysis.statistics.contention.HeatCounter;
import io.ticketing.app.operations.analysis.statistics.contention.HeatMap;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternSummary;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternTracker;
import io.ticketing.app.operations.analysis.statistics.timeline.TimelineTracker;
import io.ticketing.app.operations.analysis.usage.KeyProfile;
import io.ticketing.protocol.Key;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Holds all statistics of one server, and the tracker that feeds them. This class is not thread-safe. */
final class InsightStatistics {
    private static final long SECOND = 1_000_000_000L;

    final LockTracker tracker;
    final ActivityCounter activity;
    final PatternTracker patterns;
    final DiagnosisEngine engine;
    private final Account account;
    private final TimelineTracker timeline;
    private final ContentionTracker contention;
    private final FairnessChecker fairness;
    private final BlockageTracker blockages;
    private final KeysByClient client;
    private final Map<TimeWindow, HeatCounter> heat = new EnumMap<>(TimeWindow.class);
    private final WaitGraphBuilder graph = new WaitGraphBuilder();
    private @Nullable Counted counted;

    private record Counted(
            long atNanos,
            InsightQuery query,
            List<ContentionStatistics> rows,
            Blockers blockers,
            Activity activity,
            HeatMap heatMap,
            Series queue,
            List<PatternSummary> patterns,
            List<ClientBalance> clients,
            Map<Key, HoldFacts> holds) {}

    InsightStatistics(InsightLimits limits, NodeAbsences absences) {
        tracker = new LockTracker(limits);
        activity = tracker.listen(new ActivityCounter(tracker.coverage()));
        patterns = tracker.listen(new PatternTracker(tracker));
        account = tracker.listen(new Account(tracker, patterns, limits));
        timeline = tracker.listen(new TimelineTracker(tracker, patterns, limits.spans(), limits.focusSpans()));
        contention = tracker.listen(new ContentionTracker(limits.keys(), tracker.openWaits()));
        fairness = tracker.listen(new FairnessChecker(tracker.queues()));
        blockages = tracker.listen(new BlockageTracker(tracker, limits.waits()));
        client = new KeysByClient(tracker);
        for (TimeWindow window : TimeWindow.values()) {
            heat.put(window, tracker.listen(new HeatCounter(window, limits.keys(), tracker.coverage(), patterns)));
        }
        engine = new DiagnosisEngine(
                new Observations(
                        tracker,
                        client,
                        blockages,
                        contention,
                        heat(TimeWindow.FIVE_MINUTES),
                        patterns,
                        activity,
                        account),
                absences);
    }

    /**
     * Returns the statistics that the query selects. The graph of waiting clients and the timeline are always current.
     * Everything else is recomputed once a second, or when the query changes.
     */
    InsightSnapshot snapshot(InsightQuery query, long nowNanos) {
        timeline.focusOn(query.focus());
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
                        contention.leftOut(),
                        tracker.queues().leftOut(),
                        tracker.holds().leftOut(),
                        tracker.keysLeftOut()),
                graph.build(tracker, nowNanos),
                fairness.report(),
                timeline.snapshot(nowNanos),
                slow.blockers(),
                slow.activity(),
                slow.heatMap(),
                slow.queue(),
                slow.patterns(),
                slow.clients(),
                query.selected().map(patterns::profileOf).orElse(KeyProfile.UNKNOWN),
                slow.holds(),
                engine.diagnosis());
    }

    /** Makes the next snapshot recompute everything, unless that was already done for this instant. */
    void discardCountsBefore(long nanos) {
        if (counted != null && counted.atNanos() < nanos) {
            counted = null;
        }
    }

    private Counted count(InsightQuery query, long nowNanos) {
        OpenWaits open = tracker.openWaits();
        patterns.update(nowNanos);
        return new Counted(
                nowNanos,
                query,
                contention.statistics(query.window(), tracker.coverage().fromNanos(nowNanos), nowNanos),
                new BlockerFinder(tracker, client, blockages, heat(TimeWindow.MINUTE), nowNanos).find(),
                activity.read(open, nowNanos),
                heat(query.window()).read(open.byKey(nowNanos), nowNanos),
                query.selected()
                        .map(key -> heat(TimeWindow.FIVE_MINUTES).queue(key, open, nowNanos))
                        .orElse(Series.NONE),
                patterns.summaries(query.patternWindow(), nowNanos),
                account.clients().balances(query.patternWindow(), nowNanos),
                HoldFacts.of(query.examined(), tracker, patterns, nowNanos));
    }

    private HeatCounter heat(TimeWindow window) {
        return Objects.requireNonNull(heat.get(window));
    }
}
