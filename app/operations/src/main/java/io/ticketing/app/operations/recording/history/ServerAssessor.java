package io.ticketing.app.operations.recording.history;

import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.analysis.Assessment;
import io.ticketing.app.operations.analysis.InsightQuery;
import io.ticketing.app.operations.analysis.alarms.Threshold;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.Link;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.session.ObserveOnlyConnections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;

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

    private static final Set<FindingKind> OF_MISSING_NODES =
            Set.of(FindingKind.UNREACHABLE, FindingKind.NO_LEADER, FindingKind.NODE_DOWN);

    private final ServerAnalysis server;
    private final ToLongFunction<ServerAnalysis> stopwatch;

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

    /**
     * Reads the server's history and returns its current findings and statistics. It takes a few seconds longer if a
     * node does not answer. Call this method only once, before the server's keys have arrived.
     */
    public Assessment assess() throws InterruptedException {
        server.readHistory(target -> target);
        do {
            awaitResults();
        } while (isLoading());
        return server.analysis().assess(System.nanoTime());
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
                || state().nodes().all().stream().noneMatch(node -> node.link() instanceof Link.Connecting);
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
