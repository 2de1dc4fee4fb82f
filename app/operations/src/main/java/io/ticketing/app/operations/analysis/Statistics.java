package io.ticketing.app.operations.analysis;

import io.ticketing.app.operations.analysis.account.Account;
import io.ticketing.app.operations.analysis.account.ChargedHold;
import io.ticketing.app.operations.analysis.account.ClientBalance;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.DiagnosisScope;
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
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Puts the questions of the views to the account, and collects the answers in a snapshot. This class is not thread-safe. */
final class Statistics {

    /** Finding a host's locks reads all keys, so a million keys are read only every ten seconds. */
    private static final long SCAN_PAUSE_NANOS_PER_KEY = 10_000;

    private final LockTracker tracker;
    private final Account account;
    private final KeysByClient holdings;
    private final Markers markers;
    private final TimelineTracker timeline;
    private final FairnessChecker fairness;
    private final WaitGraphBuilder graph = new WaitGraphBuilder();
    private @Nullable Answers answers;
    private @Nullable Scan scan;

    private record Scan(Subject.OfAddress host, long atNanos, HostLocks locks) {}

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
            HostLocks host,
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
    InsightSnapshot snapshot(
            InsightQuery query, Diagnosis diagnosis, long findingsNanos, List<Incident> incidents, long nowNanos) {
        timeline.focusOn(query.opened().or(query::focus));
        long seenNanos = tracker.coverage().toNanos(nowNanos);
        boolean isStale = !tracker.coverage().isConnected()
                && diagnosis.scope().observationState() == DiagnosisScope.ObservationState.INTERRUPTED;
        Answers slow = answers != null
                        && query.equals(answers.query())
                        && nowNanos - answers.atNanos() < TimeUnit.SECONDS.toNanos(1)
                ? answers
                : ask(query, diagnosis, seenNanos, nowNanos);
        answers = slow;
        return new InsightSnapshot(
                nowNanos,
                slow.atNanos(),
                findingsNanos,
                isStale ? OptionalLong.of(seenNanos) : OptionalLong.empty(),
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
                timeline.snapshot(seenNanos),
                slow.blockers(),
                slow.activity(),
                slow.heatMap(),
                slow.queue(),
                slow.patterns(),
                slow.clients(),
                query.selected()
                        .map(key -> KeyFacts.of(key, account, tracker, seenNanos))
                        .orElse(KeyFacts.NONE),
                slow.host(),
                slow.holds(),
                diagnosis,
                incidents);
    }

    /** Makes the next snapshot recompute everything, unless that was already done for this instant. */
    void discardAnswersBefore(long nanos) {
        if (answers != null && answers.atNanos() < nanos) {
            answers = null;
            scan = null;
        }
    }

    /** Only the charts go on while the server is not seen, because they draw that time as unknown. */
    private Answers ask(InsightQuery query, Diagnosis diagnosis, long seenNanos, long nowNanos) {
        account.bookUntil(nowNanos);
        return new Answers(
                nowNanos,
                query,
                ContendedKeys.of(account, tracker, query.window(), seenNanos),
                new BlockerFinder(account, tracker, holdings, query.window(), seenNanos)
                        .find(key -> urgencyOf(key, diagnosis), hold -> slowSince(hold, diagnosis)),
                Activity.of(account, markers.all(), nowNanos),
                new HeatMapBuilder(account, query.window(), nowNanos).build(),
                query.selected()
                        .map(key -> account.keys().queueOf(key, nowNanos))
                        .orElse(Series.NONE),
                PatternStatistics.ofAll(account, query.window(), seenNanos),
                account.hosts().balances(query.window(), seenNanos),
                locksOf(query.host(), nowNanos),
                HoldFacts.of(query.examined(), tracker, account.patterns(), nowNanos));
    }

    private HostLocks locksOf(Optional<Subject.OfAddress> wanted, long nowNanos) {
        if (wanted.isEmpty()) {
            scan = null;
            return HostLocks.NONE;
        }
        long pauseNanos = SCAN_PAUSE_NANOS_PER_KEY * tracker.keys().all().size();
        if (scan == null || !scan.host().equals(wanted.get()) || nowNanos - scan.atNanos() >= pauseNanos) {
            scan = new Scan(wanted.get(), nowNanos, HostLocks.of(wanted.get(), tracker));
        }
        return scan.locks();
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
