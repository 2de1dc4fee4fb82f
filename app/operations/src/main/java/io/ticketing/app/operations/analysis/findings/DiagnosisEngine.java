package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.nodes.NodeAbsences;
import io.ticketing.app.operations.analysis.series.Coverage;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.state.ConsoleState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs all checks for problems about once per second of observed time and keeps their results. This class has no clock
 * or thread of its own; use it only on the thread that feeds the {@code LockTracker}. Times are from the local
 * monotonic clock.
 */
public final class DiagnosisEngine {
    /**
     * How much each contended key adds to the interval between two runs of the checks. A run visits every contended
     * key, so runs become less frequent when there are many: at 20,000 keys there is one every five seconds.
     */
    private static final long NANOS_PER_WANTED_KEY = 250_000;

    private static final long MAX_INTERVAL_NANOS = 5 * Check.SECOND;

    private final Observations observations;
    private final AnsweringNodes nodes = new AnsweringNodes();
    private final EpisodeTracker tracker = new EpisodeTracker();
    private final List<Check> checks;
    private DiagnosisScope scope = DiagnosisScope.NONE;
    private long dueNanos = Long.MIN_VALUE;
    private @Nullable Diagnosis diagnosis;

    /** Creates the checks and subscribes them to the waits, grants and releases that are observed. */
    public DiagnosisEngine(Observations observations, NodeAbsences absences) {
        this.observations = observations;
        // The order matters: a check for a cause runs before the checks that would report its effects.
        this.checks = List.of(
                new UnreachableCheck(absences, nodes),
                new NoLeaderCheck(absences, nodes),
                new NodeDownCheck(absences, nodes),
                new ReplicasDifferCheck(),
                new RestartCheck(observations),
                new OwnLockCheck(),
                new OrphanedGrantCheck(observations.tracker()),
                new ShortDeadlocksCheck(observations.tracker().listen(new BrokenCycles(observations))),
                new UnreleasedLocksCheck(),
                new DeadlockCheck(),
                new DeadHolderCheck(observations.tracker().listen(new ConnectionCuts())),
                new SlowClientCheck(),
                new SlowdownCheck(),
                new HangingHolderCheck(),
                new LeaseOverrunCheck(observations.patterns()),
                new LeakCheck(),
                new CapacityCheck(observations.tracker()),
                new RefusedConnectionsCheck(),
                new HotKeyCheck(),
                new StarvationCheck(),
                new TrafficChangeCheck(),
                new DegradedCheck());
        checks.forEach(observations.tracker()::listen);
    }

    /**
     * Advances to the given time and runs the checks if they are due. Call this method after each update of the
     * console's state and before {@link #diagnosis}.
     */
    public void advance(ConsoleState state, boolean isLoadingHistory, long nowNanos) {
        nodes.update(state.nodes(), nowNanos);
        DiagnosisScope.ObservationState sight = observationState(state, nowNanos);
        if (nowNanos >= dueNanos || sight != scope.observationState() || isLoadingHistory != scope.isLoadingHistory()) {
            examine(state, sight == DiagnosisScope.ObservationState.LIVE, nowNanos);
            // The scope includes the refused connections that the checks have just booked.
            scope = scope(sight, state, isLoadingHistory, nowNanos);
        }
    }

    /** Makes the next call of {@link #advance} run the checks, however recently they have run. */
    public void makeDue() {
        dueNanos = Long.MIN_VALUE;
    }

    private void examine(ConsoleState state, boolean seesKeys, long nowNanos) {
        if (seesKeys) {
            observations.patterns().update(nowNanos);
            observations.account().update(nowNanos);
            observations.blockages().evictIdle(nowNanos);
        }
        CheckRound now = new CheckRound(observations, state, tracker, nowNanos);
        List<Check> possible = checks.stream()
                .filter(check -> seesKeys || !check.needsKeys())
                .filter(check -> check.worksThroughRelay() || !state.nodes().isRelay())
                .toList();
        possible.forEach(check -> check.examine(now));
        tracker.update(now, possible);
        diagnosis = null;
        int wanted = Math.max(
                observations.blockages().all().size(),
                observations.tracker().keys().contended().size());
        dueNanos = nowNanos
                + Math.clamp(
                        Math.max(wanted, now.explainedKeys().size()) * NANOS_PER_WANTED_KEY,
                        Check.SECOND,
                        MAX_INTERVAL_NANOS);
    }

    private DiagnosisScope.ObservationState observationState(ConsoleState state, long nowNanos) {
        if (state.target().isEmpty()) {
            return DiagnosisScope.ObservationState.NO_SERVER;
        }
        if (state.link().isLive() && observations.tracker().isCurrent(nowNanos)) {
            return DiagnosisScope.ObservationState.LIVE;
        }
        return scope.observationState() == DiagnosisScope.ObservationState.LIVE
                        || scope.observationState() == DiagnosisScope.ObservationState.INTERRUPTED
                ? DiagnosisScope.ObservationState.INTERRUPTED
                : DiagnosisScope.ObservationState.NOT_YET;
    }

    private DiagnosisScope scope(
            DiagnosisScope.ObservationState sight, ConsoleState state, boolean isLoadingHistory, long nowNanos) {
        Coverage coverage = observations.tracker().coverage();
        long fromNanos = Math.max(coverage.fromNanos(nowNanos), nowNanos - TimeWindow.HOUR.nanos());
        long heardNanos = Math.max(fromNanos, coverage.toNanos(nowNanos));
        return new DiagnosisScope(
                sight,
                fromNanos,
                heardNanos,
                heardNanos - fromNanos - coverage.observedNanos(fromNanos, heardNanos),
                observations.tracker().events(),
                isLoadingHistory,
                RestartCheck.inMemoryServerStartNanos(state).stream()
                        .filter(startNanos -> Math.abs(fromNanos - startNanos) < 5 * Check.SECOND)
                        .findFirst(),
                observations.account().serviceLevel(nowNanos));
    }

    /** Returns the problems found by the latest run of the checks. The same instance is returned until the next run. */
    public Diagnosis diagnosis() {
        if (diagnosis == null) {
            diagnosis = tracker.diagnosis(scope);
        }
        return diagnosis;
    }
}
