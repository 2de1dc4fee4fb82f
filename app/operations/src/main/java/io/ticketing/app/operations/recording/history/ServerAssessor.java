package io.ticketing.app.operations.recording.history;

import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.analysis.Assessment;
import io.ticketing.app.operations.analysis.InsightQuery;
import io.ticketing.app.operations.analysis.alarms.Threshold;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.DiagnosisScope;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.Link;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.session.Observation;
import io.ticketing.app.operations.state.session.ObserveOnlyConnections;
import io.ticketing.observer.ObserverSubscription;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Observes a server just long enough for a command to report the problems and statistics that a console would show
 * after loading the server's history. This class is not thread-safe, and does its work on the caller's thread.
 */
public final class ServerAssessor implements AutoCloseable {
    private static final long POLL_MILLIS = 20;

    /**
     * How long to wait for the checks for problems to reach a result. It is longer than they need to report a missing
     * node or leader, and longer than a late burst of events can delay them.
     */
    private static final long SETTLE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(8);

    /** How long to wait for a connection. It is long enough for the first attempt to succeed or fail. */
    private static final long CONNECT_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** How long to wait for the server's keys. It is long enough to receive a million keys. */
    private static final long TABLE_NANOS = TimeUnit.SECONDS.toNanos(135);

    private static final Set<FindingKind> OF_MISSING_NODES =
            Set.of(FindingKind.UNREACHABLE, FindingKind.NO_LEADER, FindingKind.NODE_DOWN);

    private final Observation observation;
    private final Supplier<Analysis> fresh;
    private Analysis analysis;
    private HistoryOutcome history = new HistoryOutcome.NotReached();
    private ConsoleState state = ConsoleState.EMPTY;
    private long firstLiveNanos = Long.MAX_VALUE;

    /** Starts observing the server or cluster. */
    public ServerAssessor(
            Target target,
            ObserveOnlyConnections.SessionOpener network,
            InsightQuery query,
            List<Threshold> thresholds) {
        fresh = () -> new Analysis(new AnalysisRequest(query, thresholds), Analysis::systemWallMillis);
        analysis = fresh.get();
        observation = new Observation(target, ObserverSubscription.EVERYTHING, network, System::nanoTime, this::onStep);
    }

    private void onStep(ConsoleState next, Changes changes) {
        long nowNanos = System.nanoTime();
        state = next;
        if (next.link().isLive()) {
            firstLiveNanos = Math.min(firstLiveNanos, nowNanos);
        }
        analysis.accept(next, changes, nowNanos);
    }

    /**
     * Reads the server's history and returns its current findings and statistics. It takes a few seconds longer if a
     * node does not answer. Call this method only once, before the server's keys have arrived.
     */
    public Assessment assess() throws InterruptedException {
        try (Backfill _ = new Backfill(observation.store(), fresh, this::onHistory)) {
            while (history.isPending() && (state.link().isLive() || !hasGivenUp())) {
                advance();
            }
        }
        long endNanos = observation.elapsedNanos() + SETTLE_TIMEOUT_NANOS;
        while (!history.isPending() && observation.elapsedNanos() < endNanos && !isSettled(firstLiveNanos)) {
            advance();
        }
        return analysis.assess(System.nanoTime());
    }

    private void onHistory(HistoryOutcome outcome) {
        history = outcome;
        if (outcome instanceof HistoryOutcome.Read(Analysis rebuilt)) {
            analysis = rebuilt;
        }
    }

    /** Waits until every node has answered or failed, after which the history can be requested. */
    public void awaitNodes() throws InterruptedException {
        while (!hasGivenUp() && !(state.nodes().all().stream().anyMatch(NodeState::isLive) && haveAllNodesAnswered())) {
            advance();
        }
    }

    private boolean haveAllNodesAnswered() {
        return observation.elapsedNanos() >= SETTLE_TIMEOUT_NANOS
                || state.nodes().all().stream().noneMatch(node -> node.link() instanceof Link.Connecting);
    }

    private boolean hasGivenUp() {
        long waitedNanos = observation.elapsedNanos();
        if (state.link().isReading()) {
            return waitedNanos >= TABLE_NANOS;
        }
        boolean isFirstAttempt = state.link().equals(new Link.Connecting(1));
        return waitedNanos >= CONNECT_NANOS
                || (!isFirstAttempt && explainsMissingNodes(analysis.diagnosis(System.nanoTime())));
    }

    /**
     * Returns whether the search for problems is complete. The checks must have run once on the live keys, because a
     * server with very many keys does not keep all of them in its history.
     */
    private boolean isSettled(long seamNanos) {
        Diagnosis now = analysis.diagnosis(System.nanoTime());
        boolean seesKeys = now.scope().observationState() == DiagnosisScope.ObservationState.LIVE
                && now.scope().toNanos() - seamNanos >= 0;
        return state.link().isLive()
                ? seesKeys && (missingNodes() == 0 || explainsMissingNodes(now))
                : explainsMissingNodes(now);
    }

    private long missingNodes() {
        return state.nodes().all().stream().filter(node -> !node.isLive()).count();
    }

    private boolean explainsMissingNodes(Diagnosis now) {
        long findings = now.active().stream()
                .filter(finding -> OF_MISSING_NODES.contains(finding.kind()))
                .count();
        return findings >= (state.link().isLive() ? Math.max(1, missingNodes()) : 1);
    }

    private void advance() throws InterruptedException {
        var _ = observation.advance(POLL_MILLIS);
    }

    /** Returns the console's state after the last update that was processed. */
    public ConsoleState state() {
        return state;
    }

    /** Returns whether and how {@link #assess} loaded the history. */
    public HistoryOutcome history() {
        return history;
    }

    @Override
    public void close() {
        observation.close();
    }
}
