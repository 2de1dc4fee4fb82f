package io.ticketing.app.diagnosis;

import io.ticketing.app.insight.series.Coverage;
import io.ticketing.app.insight.series.TimeWindow;
import io.ticketing.app.state.ConsoleState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs all checks about once per second of observed time and keeps their findings. This class has no clock or thread of
 * its own; use it only on the thread that feeds the tracker. Times are from the local monotonic clock.
 */
public final class DiagnosisEngine {
    /**
     * The pause between rounds for each contended key. A round visits every contended key, so rounds become less
     * frequent when there are many: at 20,000 keys there is one round every five seconds.
     */
    private static final long NANOS_PER_WANTED_KEY = 250_000;

    private static final long MAX_INTERVAL_NANOS = 5 * Check.SECOND;

    private final Observations observations;
    private final NodeAbsenceTracker nodes = new NodeAbsenceTracker();
    private final EpisodeTracker tracker = new EpisodeTracker();
    private final List<Check> checks;
    private DiagnosisScope scope = DiagnosisScope.NONE;
    private long dueNanos = Long.MIN_VALUE;
    private @Nullable Diagnosis diagnosis;

    /** Creates the checks and registers them as listeners of the observations' tracker. */
    public DiagnosisEngine(Observations observations) {
        this.observations = observations;
        // The order matters: a check for a cause runs before the checks that would report its effects.
        this.checks = List.of(
                new UnreachableCheck(nodes),
                new NoLeaderCheck(nodes),
                new NodeDownCheck(nodes),
                new ReplicasDifferCheck(),
                new RestartCheck(observations),
                new OrphanedGrantCheck(observations.tracker()),
                new DeadlockCheck(),
                new DeadHolderCheck(),
                new HangingHolderCheck(),
                new LeaseOverrunCheck(observations.patterns()),
                new LeakCheck(),
                new CapacityCheck(observations.tracker()),
                new HotKeyCheck(),
                new StarvationCheck());
        checks.forEach(observations.tracker()::listen);
    }

    /**
     * Advances to the given time and runs the checks if they are due. Call this method after each step of the store and
     * before reading the findings.
     */
    public void advance(ConsoleState state, boolean isLoadingHistory, long nowNanos) {
        nodes.update(state.nodes(), nowNanos);
        DiagnosisScope.ObservationState sight = observationState(state, nowNanos);
        if (nowNanos >= dueNanos || sight != scope.observationState() || isLoadingHistory != scope.isLoadingHistory()) {
            scope = scope(sight, state, isLoadingHistory, nowNanos);
            examine(state, nowNanos);
        }
    }

    private void examine(ConsoleState state, long nowNanos) {
        boolean seesKeys = scope.observationState() == DiagnosisScope.ObservationState.LIVE;
        if (seesKeys) {
            observations.patterns().update(nowNanos);
            observations.blockages().evictIdle(nowNanos);
        }
        CheckRound now = new CheckRound(observations, state, tracker, nowNanos);
        List<Check> possible =
                checks.stream().filter(check -> seesKeys || !check.needsKeys()).toList();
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
                        .findFirst());
    }

    /** Returns the findings of the latest round. The same instance is returned until the next round. */
    public Diagnosis diagnosis() {
        if (diagnosis == null) {
            diagnosis = tracker.diagnosis(scope);
        }
        return diagnosis;
    }
}
