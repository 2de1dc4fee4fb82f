package io.ticketing.app.operations.recording.history;

import io.ticketing.app.operations.analysis.InsightQuery;
import io.ticketing.app.operations.analysis.alarms.Threshold;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.DiagnosisScope;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.tunnel.LoginWatch;
import io.ticketing.app.operations.connection.tunnel.SharedTunnel;
import io.ticketing.app.operations.recording.history.JoinedSteps.Step;
import io.ticketing.app.operations.recording.replay.Assessment;
import io.ticketing.app.operations.recording.replay.ReplayInsights;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.Link;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Store;
import io.ticketing.app.operations.state.session.ObserveOnlyConnections;
import io.ticketing.problem.Problem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Observes a server just long enough for a command to report the problems and statistics that a console would show
 * after loading the server's history. This class is not thread-safe, and does its work on the caller's thread.
 */
public final class ServerAssessor implements AutoCloseable {
    private static final long POLL_MILLIS = 20;
    private static final int MAX_PENDING = 10_000;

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

    private final BlockingQueue<Step> pending = new ArrayBlockingQueue<>(MAX_PENDING);
    private final Store store = new Store(System::nanoTime);
    private final long beganNanos = System.nanoTime();
    private final LongSupplier questionNanos;
    private final ObserveOnlyConnections connections;
    private final LoginWatch logins;
    private final Supplier<ReplayInsights> fresh;
    private volatile boolean isClosed;

    private ReplayInsights insights;
    private @Nullable HistoryJoin join;
    private HistoryOutcome history = new HistoryOutcome.NotReached();
    private ConsoleState state = ConsoleState.EMPTY;
    private long nowNanos = beganNanos;

    /** The outcome of loading the server's history. */
    public sealed interface HistoryOutcome {
        /** The history was not requested, because the server or the leader could not be reached. */
        record NotReached() implements HistoryOutcome {}

        /** The server keeps no history. */
        record NotKept() implements HistoryOutcome {}

        /** The history could not be downloaded or read. */
        record Failed(Problem problem) implements HistoryOutcome {}

        /** The history was read and is part of the assessment. */
        record Read() implements HistoryOutcome {}
    }

    /** Starts observing the server or cluster. */
    public ServerAssessor(
            Target target,
            ObserveOnlyConnections.SessionOpener network,
            InsightQuery query,
            List<Threshold> thresholds) {
        long earlierQuestionNanos = SharedTunnel.questionNanos(target.tunnel());
        questionNanos = () -> SharedTunnel.questionNanos(target.tunnel()) - earlierQuestionNanos;
        fresh = () -> ReplayInsights.ofPresent(query, thresholds);
        insights = fresh.get();
        var _ = store.listen((next, changes) -> put(new Step(next, changes, System.nanoTime())));
        connections = new ObserveOnlyConnections(store, target, network);
        logins = store.followLogins(target);
    }

    /**
     * Queues a state update, and blocks while the queue is full. This applies backpressure while the caller reads the
     * history.
     */
    private void put(Step step) {
        try {
            boolean isTaken = false;
            while (!isTaken && !isClosed) {
                isTaken = pending.offer(step, POLL_MILLIS, TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Reads the server's history and returns its current problems and statistics. It takes a few seconds longer if a
     * node does not answer. Call this method only once.
     */
    public Assessment assess() throws InterruptedException {
        ReplayInsights joined = fresh.get();
        HistoryJoin waiting = new HistoryJoin(joined);
        join = waiting;
        while (!waiting.isReady(state, nowNanos) && (state.link().isLive() || !hasGivenUp())) {
            advance();
        }
        if (waiting.isReady(state, nowNanos)) {
            history = readHistory(waiting);
            if (history instanceof HistoryOutcome.Read) {
                insights = joined;
            } else {
                join = null;
            }
            long endNanos = System.nanoTime() + SETTLE_TIMEOUT_NANOS;
            do {
                advance();
            } while (nowNanos - endNanos < 0 && !isSettled(waiting.firstLiveNanos()));
        }
        return insights.assess(nowNanos);
    }

    private HistoryOutcome readHistory(HistoryJoin waiting) throws InterruptedException {
        if (state.nodes().all().stream().noneMatch(NodeState::offersHistory)) {
            return new HistoryOutcome.NotKept();
        }
        try {
            var _ = waiting.read(state);
            waiting.catchUp();
            return new HistoryOutcome.Read();
        } catch (IOException | UncheckedIOException failed) {
            return new HistoryOutcome.Failed(Problem.from(failed));
        }
    }

    /** Waits until every node has answered or failed, after which the history can be requested. */
    public void awaitNodes() throws InterruptedException {
        while (!hasGivenUp() && !(state.nodes().all().stream().anyMatch(NodeState::isLive) && haveAllNodesAnswered())) {
            advance();
        }
    }

    private boolean haveAllNodesAnswered() {
        return waitedNanos() >= SETTLE_TIMEOUT_NANOS
                || state.nodes().all().stream().noneMatch(node -> node.link() instanceof Link.Connecting);
    }

    /** Returns the time since the start, without the time in which the tunnel waited for the user. */
    private long waitedNanos() {
        return nowNanos - beganNanos - questionNanos.getAsLong();
    }

    private boolean hasGivenUp() {
        long waitedNanos = waitedNanos();
        if (state.link().isReading()) {
            return waitedNanos >= TABLE_NANOS;
        }
        boolean isFirstAttempt = state.link().equals(new Link.Connecting(1));
        return waitedNanos >= CONNECT_NANOS || (!isFirstAttempt && explainsMissingNodes(insights.diagnosis(nowNanos)));
    }

    /**
     * Returns whether the search for problems is complete. The checks must have run once on the live keys, because a
     * server with very many keys does not keep all of them in its history.
     */
    private boolean isSettled(long seamNanos) {
        Diagnosis now = insights.diagnosis(nowNanos);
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

    /** Processes the queued state updates, or waits briefly and advances the time if there are none. */
    private void advance() throws InterruptedException {
        List<Step> steps = new ArrayList<>();
        Step first = pending.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
        if (first == null) {
            nowNanos = System.nanoTime();
            return;
        }
        steps.add(first);
        pending.drainTo(steps);
        steps.forEach(this::take);
    }

    private void take(Step step) {
        state = step.state();
        nowNanos = Math.max(nowNanos, step.atNanos());
        if (join != null) {
            join.keep(new Step(state, step.changes(), nowNanos));
        }
        if (join != null && history instanceof HistoryOutcome.Read) {
            join.catchUp();
        } else {
            insights.accept(state, step.changes(), nowNanos);
        }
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
        isClosed = true;
        logins.close();
        connections.close();
        store.close();
    }
}
