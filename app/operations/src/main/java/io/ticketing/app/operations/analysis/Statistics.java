package io.ticketing.app.operations.analysis;

import io.ticketing.app.operations.analysis.account.Account;
import io.ticketing.app.operations.analysis.account.ChargedHold;
import io.ticketing.app.operations.analysis.account.ClientBalance;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.incidents.Incident;
import io.ticketing.app.operations.analysis.locks.InsightLimits;
import io.ticketing.app.operations.analysis.locks.KeysByClient;
import io.ticketing.app.operations.analysis.locks.LockTracker;
import io.ticketing.app.operations.analysis.series.Series;
import io.ticketing.app.operations.analysis.statistics.activity.Activity;
import io.ticketing.app.operations.analysis.statistics.activity.Markers;
import io.ticketing.app.operations.analysis.statistics.blocking.BlockerFinder;
import io.ticketing.app.operations.analysis.statistics.blocking.Blockers;
import io.ticketing.app.operations.analysis.statistics.blocking.FairnessChecker;
import io.ticketing.app.operations.analysis.statistics.blocking.WaitGraphBuilder;
import io.ticketing.app.operations.analysis.statistics.contention.ContendedKeys;
import io.ticketing.app.operations.analysis.statistics.contention.ContentionStatistics;
import io.ticketing.app.operations.analysis.statistics.contention.HeatMap;
import io.ticketing.app.operations.analysis.statistics.contention.HeatMapBuilder;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternStatistics;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternSummary;
import io.ticketing.app.operations.analysis.statistics.timeline.TimelineTracker;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Puts the questions of the views to the account, and collects the answers in a snapshot. This class is not thread-safe. */
final class Statistics {

    private final LockTracker tracker;
    private final Account account;
    private final KeysByClient holdings;
    private final Markers markers;
    private final TimelineTracker timeline;
    private final FairnessChecker fairness;
    private final WaitGraphBuilder graph = new WaitGraphBuilder();
    private @Nullable Answers answers;

    private record Answers(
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

    Statistics(LockTracker tracker, Account account, KeysByClient holdings, InsightLimits limits) {
        this.tracker = tracker;
        this.account = account;
        this.holdings = holdings;
        markers = tracker.listen(new Markers());
        timeline =
                tracker.listen(new TimelineTracker(tracker, account.patterns(), limits.spans(), limits.focusSpans()));
        fairness = tracker.listen(new FairnessChecker(tracker.queues()));
    }

    /**
     * Returns the statistics that the query selects. The graph of waiting clients and the timeline are always current.
     * Everything else is recomputed once a second, or when the query changes.
     */
    InsightSnapshot snapshot(InsightQuery query, Diagnosis diagnosis, List<Incident> incidents, long nowNanos) {
        timeline.focusOn(query.focus());
        Answers slow = answers != null
                        && query.equals(answers.query())
                        && nowNanos - answers.atNanos() < TimeUnit.SECONDS.toNanos(1)
                ? answers
                : ask(query, diagnosis, nowNanos);
        answers = slow;
        return new InsightSnapshot(
                nowNanos,
                slow.atNanos(),
                query,
                slow.rows(),
                tracker.events(),
                tracker.missedEvents(),
                new InsightSnapshot.LeftOut(
                        account.keys().leftOut(),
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
                query.selected()
                        .map(key -> KeyFacts.of(key, account, tracker, nowNanos))
                        .orElse(KeyFacts.NONE),
                slow.holds(),
                diagnosis,
                incidents);
    }

    /** Makes the next snapshot recompute everything, unless that was already done for this instant. */
    void discardAnswersBefore(long nanos) {
        if (answers != null && answers.atNanos() < nanos) {
            answers = null;
        }
    }

    private Answers ask(InsightQuery query, Diagnosis diagnosis, long nowNanos) {
        account.bookUntil(nowNanos);
        return new Answers(
                nowNanos,
                query,
                ContendedKeys.of(account, tracker, query.window(), nowNanos),
                new BlockerFinder(account, tracker, holdings, nowNanos)
                        .find(key -> urgencyOf(key, diagnosis), hold -> slowSince(hold, diagnosis)),
                Activity.of(account, markers.all(), nowNanos),
                new HeatMapBuilder(account, query.window(), nowNanos).build(),
                query.selected()
                        .map(key -> account.keys().queueOf(key, nowNanos))
                        .orElse(Series.NONE),
                PatternStatistics.ofAll(account, query.window(), nowNanos),
                account.hosts().balances(query.window(), nowNanos),
                HoldFacts.of(query.examined(), tracker, account.patterns(), nowNanos));
    }

    private static Optional<Long> slowSince(ChargedHold hold, Diagnosis diagnosis) {
        return diagnosis.active().stream()
                .filter(finding -> finding.kind() == FindingKind.SLOW_CLIENT && finding.concerns(hold.key()))
                .filter(finding -> finding.clients().stream()
                        .anyMatch(slow -> slow.number() == hold.client().number()))
                .map(Finding::sinceNanos)
                .findFirst();
    }

    /** Returns the place of the first warning that names a key. The warnings come before the notices. */
    private static int urgencyOf(Key key, Diagnosis diagnosis) {
        return (int) diagnosis.active().stream()
                .takeWhile(finding -> finding.severity().isAtLeast(Severity.WARNING)
                        && !finding.keys().contains(key))
                .count();
    }
}
