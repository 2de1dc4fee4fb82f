package io.ticketing.app.operations.analysis.serverstatus;

import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.settings.names.OwnNames;
import io.ticketing.app.operations.settings.names.ReadersNames;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.Link;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.app.operations.state.session.JournalLink;
import io.ticketing.app.operations.state.session.Observation;
import io.ticketing.app.operations.state.session.ObserveOnlyConnections;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.KeyOrder;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Observes a server for a moment, and runs the diagnosis on what it saw. It reads each node's statistics, a few
 * contended keys and the journal's last hour, but no events and no history, so its cost does not grow with the server's table. It works on the
 * caller's thread.
 */
final class ServerProbe {
    static final int MAX_KEYS = 100;

    private static final ObserverSubscription LONGEST_WAITS = new ObserverSubscription(
            "", true, false, MAX_KEYS, KeyOrder.KEY_ORDER_LONGEST_WAIT, Set.of(), false, false, 1_000);
    private static final long POLL_MILLIS = 50;

    /** Long enough for a first attempt to succeed or fail, also through a tunnel. */
    private static final long TIMEOUT_SECONDS = 20;

    /** How long the other nodes get once one has answered. The diagnosis needs six seconds to miss a leader. */
    private static final long SETTLE_NANOS = TimeUnit.SECONDS.toNanos(8);

    private final Analysis analysis;
    private final Observation observation;

    /** Why a node's connection failed. The node's link forgets that as soon as its session tries again. */
    private final Map<HostPort, Problem> failures = new LinkedHashMap<>();

    private ServerProbe(Observation observation, Analysis analysis) {
        this.observation = observation;
        this.analysis = analysis;
    }

    /** Returns the server's status, after all connections to it have been closed again. */
    static ServerStatus probe(Target target, OwnNames own, ObserveOnlyConnections.SessionOpener network)
            throws InterruptedException {
        ReadersNames names = new ReadersNames(own, _ -> {});
        AnalysisRequest request = new AnalysisRequest();
        Analysis analysis = new Analysis(request, Analysis::systemWallMillis);
        JournalLink journal = new JournalLink(JournalDepth.JOURNAL_DEPTH_RECENT, () -> new byte[0]);
        try (Observation observation =
                new Observation(target, LONGEST_WAITS, journal.around(network), System::nanoTime, (state, changes) -> {
                    request.declare(names.follow(state.journal()).declared());
                    analysis.accept(state, changes, System.nanoTime());
                })) {
            journal.feed(observation.store(), target);
            return new ServerProbe(observation, analysis).run();
        }
    }

    private ServerStatus run() throws InterruptedException {
        long endNanos = TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        while (observation.elapsedNanos() < endNanos && !isComplete()) {
            observation.advance(POLL_MILLIS).ifPresent(this::noteFailure);
            if (answering() > 0) {
                endNanos = Math.min(endNanos, observation.elapsedNanos() + SETTLE_NANOS);
            }
        }
        return answering() > 0 ? answered() : failed();
    }

    private void noteFailure(Action.Observed observed) {
        if (observed.signal() instanceof Signal.Lost lost) {
            failures.putIfAbsent(observed.node(), lost.problem());
        }
    }

    private Nodes nodes() {
        return observation.nodes();
    }

    private int answering() {
        return (int) nodes().all().stream().filter(ServerProbe::hasAnswered).count();
    }

    private static boolean hasAnswered(NodeState node) {
        return node.isLive() && node.hasStatistics();
    }

    private boolean isComplete() {
        Diagnosis diagnosis = analysis.diagnosis(System.nanoTime());
        if (!nodes().all().stream()
                .allMatch(node -> hasAnswered(node) || node.isRefused() || failures.containsKey(node.id()))) {
            return false;
        }
        if (!observation.store().state().journal().isReadFrom(nodes(), JournalDepth.JOURNAL_DEPTH_RECENT)) {
            return false;
        }
        return answering() == 0
                || diagnosis.scope().isLive()
                || diagnosis.active().stream()
                        .anyMatch(finding ->
                                finding.kind() == FindingKind.NO_LEADER || finding.kind() == FindingKind.UNREACHABLE);
    }

    private ServerStatus answered() {
        Nodes nodes = nodes();
        long nowNanos = System.nanoTime();
        Diagnosis diagnosis = analysis.diagnoseNow(nowNanos);
        if (diagnosis.scope().isImpaired() && !diagnosis.needsAttention()) {
            return new ServerStatus.Refused(AppProblem.of("status.broken"));
        }
        return new ServerStatus.Answered(
                nodes.isCluster(),
                nodes.all().size(),
                (int) nodes.all().stream()
                        .filter(node -> hasAnswered(node) && node.isReachable())
                        .count(),
                nodes.leader().filter(_ -> nodes.isCluster()).map(NodeState::name),
                nodes.link().isLive() ? OptionalInt.of(nodes.facts().figures().getWaiters()) : OptionalInt.empty(),
                diagnosis.active(),
                new ClockMapping(nowNanos, System.currentTimeMillis()));
    }

    private ServerStatus failed() {
        for (NodeState node : nodes().all()) {
            if (node.link() instanceof Link.Refused(Problem problem)) {
                return new ServerStatus.Refused(problem);
            }
        }
        return new ServerStatus.Unreachable(nodes().all().stream()
                .flatMap(node -> Optional.ofNullable(failures.get(node.id())).stream())
                .findFirst()
                .orElseGet(() -> AppProblem.of("status.silent", TIMEOUT_SECONDS)));
    }
}
