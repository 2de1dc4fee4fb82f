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
public final class Diagnostician {
    /**
     * The pause between rounds for each contended key. A round visits every contended key, so rounds become less
     * frequent when there are many: at 20,000 keys there is one round every five seconds.
     */
    private static final long NANOS_PER_WANTED_KEY = 250_000;

    private static final long LONGEST_REST_NANOS = 5 * Check.SECOND;

    private final Observations seen;
    private final NodeWatch nodes = new NodeWatch();
    private final Episodes episodes = new Episodes();
    private final List<Check> checks;
    private Scope scope = Scope.NONE;
    private long dueNanos = Long.MIN_VALUE;
    private @Nullable Diagnosis diagnosis;

    /** Creates the checks and registers them as listeners of the observations' tracker. */
    public Diagnostician(Observations seen) {
        this.seen = seen;
        // The order matters: a check for a cause runs before the checks that would report its effects.
        this.checks = List.of(
                new UnreachableCheck(nodes),
                new NoLeaderCheck(nodes),
                new NodeDownCheck(nodes),
                new ReplicasDifferCheck(),
                new RestartCheck(seen),
                new OrphanedGrantCheck(seen.tracker()),
                new DeadlockCheck(),
                new DeadHolderCheck(),
                new HangingHolderCheck(),
                new LeaseOverrunCheck(seen.patterns()),
                new LeakCheck(),
                new CapacityCheck(seen.tracker()),
                new HotKeyCheck(),
                new StarvationCheck());
        checks.forEach(seen.tracker()::listen);
    }

    /**
     * Advances to the given time and runs the checks if they are due. Call this method after each step of the store and
     * before reading the findings.
     */
    public void pass(ConsoleState state, boolean isLoadingHistory, long nowNanos) {
        nodes.see(state.nodes(), nowNanos);
        Scope.Sight sight = sight(state, nowNanos);
        if (nowNanos >= dueNanos || sight != scope.sight() || isLoadingHistory != scope.isLoadingHistory()) {
            scope = scope(sight, state, isLoadingHistory, nowNanos);
            examine(state, nowNanos);
        }
    }

    private void examine(ConsoleState state, long nowNanos) {
        boolean seesKeys = scope.sight() == Scope.Sight.LIVE;
        if (seesKeys) {
            seen.patterns().update(nowNanos);
            seen.blockages().tidy(nowNanos);
        }
        Examination now = new Examination(seen, state, episodes, nowNanos);
        List<Check> possible =
                checks.stream().filter(check -> seesKeys || !check.needsKeys()).toList();
        possible.forEach(check -> check.examine(now));
        episodes.update(now, possible);
        diagnosis = null;
        int wanted = Math.max(
                seen.blockages().all().size(), seen.tracker().keys().contended().size());
        dueNanos = nowNanos
                + Math.clamp(
                        Math.max(wanted, now.explainedKeys().size()) * NANOS_PER_WANTED_KEY,
                        Check.SECOND,
                        LONGEST_REST_NANOS);
    }

    private Scope.Sight sight(ConsoleState state, long nowNanos) {
        if (state.target().isEmpty()) {
            return Scope.Sight.NO_SERVER;
        }
        if (state.link().isLive() && seen.tracker().isCurrent(nowNanos)) {
            return Scope.Sight.LIVE;
        }
        return scope.sight() == Scope.Sight.LIVE || scope.sight() == Scope.Sight.INTERRUPTED
                ? Scope.Sight.INTERRUPTED
                : Scope.Sight.NOT_YET;
    }

    private Scope scope(Scope.Sight sight, ConsoleState state, boolean isLoadingHistory, long nowNanos) {
        Coverage coverage = seen.tracker().coverage();
        long fromNanos = Math.max(coverage.fromNanos(nowNanos), nowNanos - TimeWindow.HOUR.nanos());
        long heardNanos = Math.max(fromNanos, coverage.toNanos(nowNanos));
        return new Scope(
                sight,
                fromNanos,
                heardNanos,
                heardNanos - fromNanos - coverage.observedNanos(fromNanos, heardNanos),
                seen.tracker().events(),
                isLoadingHistory,
                RestartCheck.forgetfulStartNanos(state).stream()
                        .filter(startNanos -> Math.abs(fromNanos - startNanos) < 5 * Check.SECOND)
                        .findFirst());
    }

    /** Returns the findings of the latest round. The same instance is returned until the next round. */
    public Diagnosis diagnosis() {
        if (diagnosis == null) {
            diagnosis = episodes.diagnosis(scope);
        }
        return diagnosis;
    }
}
