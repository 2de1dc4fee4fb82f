package io.ticketing.app.operations.analysis;

import io.ticketing.app.operations.analysis.account.Account;
import io.ticketing.app.operations.analysis.account.ChargedHold;
import io.ticketing.app.operations.analysis.client.ClientScope;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.analysis.locks.InsightLimits;
import io.ticketing.app.operations.analysis.locks.LockTracker;
import io.ticketing.app.operations.analysis.series.Series;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.analysis.statistics.activity.Activity;
import io.ticketing.app.operations.analysis.statistics.activity.Markers;
import io.ticketing.app.operations.analysis.statistics.blocking.BlockerFinder;
import io.ticketing.app.operations.analysis.statistics.blocking.FairnessChecker;
import io.ticketing.app.operations.analysis.statistics.blocking.FairnessReport;
import io.ticketing.app.operations.analysis.statistics.blocking.WaitGraph;
import io.ticketing.app.operations.analysis.statistics.blocking.WaitGraphBuilder;
import io.ticketing.app.operations.analysis.statistics.contention.ContendedKeys;
import io.ticketing.app.operations.analysis.statistics.contention.HeatMapBuilder;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternStatistics;
import io.ticketing.app.operations.analysis.statistics.timeline.TimelineSnapshot;
import io.ticketing.app.operations.analysis.statistics.timeline.TimelineTracker;
import io.ticketing.app.operations.platform.Fuses;
import io.ticketing.protocol.Key;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Puts the questions of the views to the account, and collects the answers in a snapshot. This class is not thread-safe. */
final class Statistics {

    /** Finding a client's locks reads all keys, so a million keys are read only every ten seconds. */
    private static final long SCAN_PAUSE_NANOS_PER_KEY = 10_000;

    /** Each of its own keys is also grouped and judged. */
    private static final long SCAN_PAUSE_NANOS_PER_HOLD = 40_000;

    private final LockTracker tracker;
    private final Account account;
    private final Markers markers;
    private final TimelineTracker timeline;
    private final FairnessChecker fairness;
    private final WaitGraphBuilder graph = new WaitGraphBuilder();
    private final Fuses<Statistic> fuses;
    /** The last snapshot, for as long as its costly parts are used again. */
    private @Nullable InsightSnapshot recent;

    private @Nullable Scan scan;

    private record Scan(ClientScope client, long atNanos, ClientFacts facts) {}

    Statistics(Account account, InsightLimits limits, BiConsumer<String, Throwable> onFailure) {
        fuses = new Fuses<>((statistic, bug) -> onFailure.accept("the statistic " + statistic, bug));
        this.tracker = account.tracker();
        this.account = account;
        markers = tracker.listen(new Markers(), bug -> fuses.blow(Statistic.ACTIVITY, bug));
        timeline = tracker.listen(
                new TimelineTracker(tracker, account.patterns(), limits.spans(), limits.focusSpans()),
                bug -> fuses.blow(Statistic.TIMELINE, bug));
        fairness = tracker.listen(new FairnessChecker(tracker.queues()), bug -> fuses.blow(Statistic.FAIRNESS, bug));
    }

    /**
     * Returns the statistics that the query selects. The graph of waiting clients and the timeline are always current.
     * Everything else is recomputed once a second, or when the query changes. A statistic that fails is empty, and
     * listed as missing.
     *
     * @param lastKeysNanos when the keys were last reported, if they have stopped arriving
     */
    InsightSnapshot snapshot(
            InsightQuery query,
            Diagnosis diagnosis,
            long findingsNanos,
            IncidentList list,
            OptionalLong lastKeysNanos,
            long nowNanos) {
        fuses.setTime(nowNanos);
        long seenNanos = tracker.coverage().toNanos(nowNanos);
        if (recent == null
                || !query.equals(recent.query())
                || nowNanos - recent.statisticsNanos() >= TimeUnit.SECONDS.toNanos(1)) {
            recent = null;
            account.bookUntil(nowNanos);
        }
        TimeWindow window = query.window();
        // Only the charts go on while the server is not seen, because they draw that time as unknown.
        recent = new InsightSnapshot(
                nowNanos,
                recent == null ? nowNanos : recent.statisticsNanos(),
                findingsNanos,
                lastKeysNanos.stream().map(nanos -> Math.max(seenNanos, nanos)).findAny(),
                diagnosis.scope().isLive() ? OptionalLong.empty() : OptionalLong.of(seenNanos),
                query,
                costly(
                        Statistic.CONTENDED_KEYS,
                        InsightSnapshot::rows,
                        () -> ContendedKeys.of(account, window, seenNanos)),
                tracker.events(),
                tracker.missedEvents(),
                new InsightSnapshot.LeftOut(
                        account.keys().leftOut(),
                        tracker.queues().leftOut(),
                        tracker.holds().leftOut(),
                        tracker.keysLeftOut()),
                fuses.get(Statistic.WAIT_GRAPH, () -> graph.build(tracker, nowNanos), WaitGraph.NONE),
                fuses.get(Statistic.FAIRNESS, fairness::report, FairnessReport.NONE),
                fuses.get(Statistic.TIMELINE, () -> timelineOf(query, seenNanos), TimelineSnapshot.NONE),
                costly(
                        Statistic.BLOCKERS,
                        InsightSnapshot::blockers,
                        () -> new BlockerFinder(account, window, seenNanos)
                                .find(key -> urgencyOf(key, diagnosis), hold -> slowSince(hold, diagnosis))),
                costly(
                        Statistic.ACTIVITY,
                        InsightSnapshot::activity,
                        () -> Activity.of(account, markers.all(tracker.releases(), nowNanos), nowNanos)),
                costly(
                        Statistic.HEAT_MAP,
                        InsightSnapshot::heatMap,
                        () -> new HeatMapBuilder(account, window, nowNanos).build()),
                costly(
                        Statistic.QUEUE,
                        InsightSnapshot::queue,
                        () -> query.selected()
                                .map(key -> account.keys().queueOf(key, nowNanos))
                                .orElse(Series.NONE)),
                costly(
                        Statistic.PATTERNS,
                        InsightSnapshot::patterns,
                        () -> PatternStatistics.ofAll(account, window, seenNanos)),
                costly(Statistic.CLIENTS, InsightSnapshot::clients, () -> account.clientBalances(window, seenNanos)),
                fuses.get(
                        Statistic.KEY_FACTS,
                        () -> query.selected()
                                .map(key -> KeyFacts.of(key, account, seenNanos))
                                .orElse(KeyFacts.NONE),
                        KeyFacts.NONE),
                costly(
                        Statistic.CLIENT_FACTS,
                        InsightSnapshot::clientFacts,
                        () -> factsOf(query.client(), seenNanos, nowNanos)),
                costly(
                        Statistic.HOLD_FACTS,
                        InsightSnapshot::holds,
                        () -> HoldFacts.of(query.examined(), tracker, account.patterns(), nowNanos)),
                diagnosis,
                list,
                fuses.failed());
        return recent;
    }

    private <T> T costly(Statistic statistic, Function<InsightSnapshot, T> part, Supplier<T> compute) {
        return recent == null ? fuses.get(statistic, compute, part.apply(InsightSnapshot.NONE)) : part.apply(recent);
    }

    private TimelineSnapshot timelineOf(InsightQuery query, long seenNanos) {
        timeline.focusOn(query.opened().or(query::focus));
        return timeline.snapshot(seenNanos);
    }

    /** Makes the next snapshot recompute everything, unless that was already done for this instant. */
    void discardAnswersBefore(long nanos) {
        if (recent != null && recent.statisticsNanos() < nanos) {
            recent = null;
            scan = null;
        }
    }

    private ClientFacts factsOf(Optional<ClientScope> wanted, long seenNanos, long nowNanos) {
        if (wanted.isEmpty()) {
            scan = null;
            return ClientFacts.NONE;
        }
        ClientFacts.Now last = (scan == null ? ClientFacts.NONE : scan.facts()).now();
        long pauseNanos = SCAN_PAUSE_NANOS_PER_KEY * tracker.keys().all().size()
                + SCAN_PAUSE_NANOS_PER_HOLD * (last.held() + last.markers());
        if (scan == null || !scan.client().equals(wanted.get()) || nowNanos - scan.atNanos() >= pauseNanos) {
            scan = new Scan(wanted.get(), nowNanos, new ClientFactsBuilder(wanted.get(), account, seenNanos).build());
        }
        return scan.facts();
    }

    private static Optional<Long> slowSince(ChargedHold hold, Diagnosis diagnosis) {
        return diagnosis.active().stream()
                .filter(finding -> finding.kind() == FindingKind.SLOW_CLIENT && finding.concerns(hold.key()))
                .filter(finding -> finding.clients().stream()
                        .anyMatch(slow -> finding.isFromJournal()
                                ? slow.host().equals(hold.client().host())
                                : slow.number() == hold.client().number()))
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
