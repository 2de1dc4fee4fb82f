package io.ticketing.app.operations.recording.history;

import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.analysis.Assessment;
import io.ticketing.app.operations.analysis.InsightQuery;
import io.ticketing.app.operations.analysis.Statistic;
import io.ticketing.app.operations.analysis.alarms.Threshold;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.stored.StoredDiagnosis;
import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.ReadersNames;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.Link;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.session.ObserveOnlyConnections;
import io.ticketing.observer.proto.JournalDepth;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Observes a server just long enough for a command to report the problems and statistics that a console would show
 * after loading the server's history. This class is not thread-safe, and does its work on the caller's thread.
 */
public final class ServerAssessor implements AutoCloseable {
    private static final long POLL_MILLIS = 20;

    /**
     * How long to wait for the checks for problems to reach a result. It is longer than they need to report a missing
     * node or leader.
     */
    private static final long SETTLE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(8);

    /** How long to wait for a connection. It is long enough for the first attempt to succeed or fail. */
    private static final long CONNECT_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** How long to wait for the server's keys, and again for its events. It is long enough to receive a million keys. */
    private static final long TABLE_NANOS = TimeUnit.SECONDS.toNanos(135);

    /** How long to wait for the journal once the keys are there. */
    private static final long JOURNAL_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final Set<FindingKind> OF_MISSING_NODES =
            Set.of(FindingKind.UNREACHABLE, FindingKind.NO_LEADER, FindingKind.NODE_DOWN);

    private final ServerAnalysis server;
    private final ToLongFunction<ServerAnalysis> stopwatch;

    /**
     * The findings of a server.
     *
     * @param assessment has no statistics if a monitor's findings made them needless
     * @param incidents those that are open, or have ended in the last hour
     */
    public record Answer(Assessment assessment, IncidentList incidents) {}

    /** Starts observing the server or cluster. */
    public ServerAssessor(
            Target target,
            ObserveOnlyConnections.SessionOpener network,
            InsightQuery query,
            List<Threshold> thresholds) {
        this(new ServerAnalysis(target, network, new AnalysisRequest(query, thresholds)), ServerAnalysis::elapsedNanos);
    }

    ServerAssessor(ServerAnalysis server, ToLongFunction<ServerAnalysis> stopwatch) {
        this.server = server;
        this.stopwatch = stopwatch;
    }

    /** See {@link ServerAnalysis#follow}. */
    public void follow(ReadersNames names) {
        server.follow(names);
    }

    /**
     * Reads the server's history and returns its current findings and statistics. It takes a few seconds longer if a
     * node does not answer. Call this method only once, before the server's keys have arrived.
     */
    public Assessment assess() throws InterruptedException {
        server.readHistory(target -> target);
        return analysed().assess(System.nanoTime());
    }

    /**
     * Like {@link #assess}, for a caller that needs only the findings. If a monitor watches, they are the monitor's, and neither
     * the history nor the events are read. The journal completes those that have ended.
     */
    public Answer diagnose() throws InterruptedException {
        CountDownLatch isHistoryNeeded = new CountDownLatch(1);
        server.readHistory(target -> {
            isHistoryNeeded.await();
            return target;
        });
        Optional<Assessment> judged = askJudge();
        if (judged.isPresent()) {
            return withJournal(judged.get());
        }
        isHistoryNeeded.countDown();
        Analysis own = analysed();
        own.ignoreJudge();
        return withJournal(own.assess(System.nanoTime()));
    }

    /** Waits for the monitor's next diagnosis if the keys have changed since its last, and for a node that is missing. */
    private Optional<Assessment> askJudge() throws InterruptedException {
        awaitJournal();
        long endNanos = elapsedNanos() + SETTLE_TIMEOUT_NANOS;
        while (hasJudge() && elapsedNanos() < endNanos) {
            long nowNanos = System.nanoTime();
            Diagnosis shown = server.analysis().diagnosis(nowNanos);
            if (shown.judged().filter(this::isUpToDate).isPresent()
                    && (missingNodes() == 0 || explainsMissingNodes(shown))) {
                ClockMapping now = new ClockMapping(nowNanos, Analysis.systemWallMillis(nowNanos));
                return Optional.of(new Assessment(shown, List.of(), List.of(), Set.of(Statistic.values()), now));
            }
            advance();
        }
        return Optional.empty();
    }

    private void awaitJournal() throws InterruptedException {
        while (!state().link().isLive() && !hasGivenUp()) {
            advance();
        }
        long endNanos = elapsedNanos() + JOURNAL_NANOS;
        while (state().link().isLive()
                && !state().journal().isReadFrom(state().nodes(), JournalDepth.JOURNAL_DEPTH_RECENT)
                && elapsedNanos() < endNanos) {
            advance();
        }
    }

    /** The reader's own thresholds need the history. */
    private boolean hasJudge() {
        StoredDiagnosis.Reader reader = server.asReader();
        return state().link().isLive()
                && reader.thresholds().stream().allMatch(Threshold::isDefault)
                && StoredDiagnosis.ofJudge(state().journal())
                        .filter(stored -> stored.speaksFor(reader))
                        .isPresent();
    }

    /** A diagnosis from before a restart or a change of leader knows nothing of it. */
    private boolean isUpToDate(Diagnosis.Judged judged) {
        return judged.isWhole()
                && state().nodes().all().stream().allMatch(node -> !node.isLive() || node.hasStatistics())
                && state().tenure().stream().allMatch(tenure -> tenure.sinceNanos() <= judged.atNanos());
    }

    private Answer withJournal(Assessment found) {
        long nowNanos = found.at().nowNanos();
        IncidentList incidents = server.analysis().incidentList(nowNanos).since(nowNanos - TimeUnit.HOURS.toNanos(1));
        Diagnosis all = found.diagnosis();
        List<Finding> ended = Stream.concat(
                        incidents.ended().stream()
                                .filter(finding -> !finding.isFromJournal()
                                        || finding.kind().endsForOtherReaders()),
                        all.ended().stream().filter(finding -> finding.kind() == FindingKind.THRESHOLD))
                .sorted(Comparator.comparingLong(Finding::sinceNanos).reversed())
                .limit(Diagnosis.MAX_ENDED)
                .map(incidents::told)
                .toList();
        Diagnosis listed = new Diagnosis(all.active(), ended, all.leftOut(), all.examined(), all.judged());
        return new Answer(
                new Assessment(listed, found.patterns(), found.clients(), found.missing(), found.at()), incidents);
    }

    private Analysis analysed() throws InterruptedException {
        do {
            awaitResults();
        } while (isLoading());
        return server.analysis();
    }

    /** Returns early if an internal error has the history read again. */
    private void awaitResults() throws InterruptedException {
        while (isLoading()) {
            advance();
        }
        long lastNanos = elapsedNanos() + TABLE_NANOS;
        while (!history().isPending() && isCatchingUp() && elapsedNanos() < lastNanos) {
            advance();
        }
        long endNanos = elapsedNanos() + SETTLE_TIMEOUT_NANOS;
        while (!history().isPending() && elapsedNanos() < endNanos && !isSettled()) {
            advance();
        }
    }

    private boolean isLoading() {
        return history().isPending() && (state().link().isLive() || !hasGivenUp());
    }

    private boolean isCatchingUp() {
        return server.analysis().diagnosis(System.nanoTime()).scope().isCatchingUp();
    }

    /** Waits until every node has answered or failed, after which the history can be requested. */
    public void awaitNodes() throws InterruptedException {
        while (!hasGivenUp()
                && !(state().nodes().all().stream().anyMatch(NodeState::isLive) && haveAllNodesAnswered())) {
            advance();
        }
    }

    private boolean haveAllNodesAnswered() {
        return elapsedNanos() >= SETTLE_TIMEOUT_NANOS
                || (state().nodes().all().stream().noneMatch(node -> node.link() instanceof Link.Connecting)
                        && state().journal().isReadFrom(state().nodes(), JournalDepth.JOURNAL_DEPTH_RECENT));
    }

    private boolean hasGivenUp() {
        long waitedNanos = elapsedNanos();
        if (state().link().isReading()) {
            return waitedNanos >= TABLE_NANOS;
        }
        boolean isFirstAttempt = state().link().equals(new Link.Connecting(1));
        return waitedNanos >= CONNECT_NANOS
                || (!isFirstAttempt && explainsMissingNodes(server.analysis().diagnosis(System.nanoTime())));
    }

    /** Returns whether the search for problems is complete. */
    private boolean isSettled() {
        Diagnosis now = server.analysis().diagnosis(System.nanoTime());
        return state().link().isLive()
                ? server.isComplete(now) && (missingNodes() == 0 || explainsMissingNodes(now))
                : explainsMissingNodes(now);
    }

    private long missingNodes() {
        return state().nodes().all().stream().filter(node -> !node.isLive()).count();
    }

    private boolean explainsMissingNodes(Diagnosis now) {
        long findings = now.active().stream()
                .filter(finding -> OF_MISSING_NODES.contains(finding.kind()))
                .count();
        return findings >= (state().link().isLive() ? Math.max(1, missingNodes()) : 1);
    }

    private long elapsedNanos() {
        return stopwatch.applyAsLong(server);
    }

    private void advance() throws InterruptedException {
        server.advance(POLL_MILLIS);
    }

    /** Returns the console's state after the last update that was processed. */
    public ConsoleState state() {
        return server.state();
    }

    /** Returns whether and how {@link #assess} loaded the history. */
    public HistoryOutcome history() {
        return server.history();
    }

    @Override
    public void close() {
        server.close();
    }
}
