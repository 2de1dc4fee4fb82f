package io.ticketing.app.operations.analysis.findings.engine;

import io.ticketing.app.operations.analysis.account.Account;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.DiagnosisScope;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.checks.Check;
import io.ticketing.app.operations.analysis.findings.checks.CheckRound;
import io.ticketing.app.operations.analysis.findings.checks.Checks;
import io.ticketing.app.operations.analysis.series.Coverage;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.platform.Fuses;
import io.ticketing.app.operations.state.ConsoleState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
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

    private final Account account;
    private final Checks checks;
    private final EpisodeTracker tracker;

    private final List<Checks.Step> steps;
    private final Fuses<FindingKind> fuses;
    private OptionalLong restartedNanos = OptionalLong.empty();
    private DiagnosisScope scope = DiagnosisScope.NONE;
    private long dueNanos = Long.MIN_VALUE;
    private long examinedNanos = Long.MIN_VALUE;
    private long nodesDueNanos = Long.MIN_VALUE;
    private long keysExaminedNanos;
    private boolean lacksHistory;
    private @Nullable Diagnosis diagnosis;

    /**
     * Creates the checks and subscribes them to the waits, grants and releases that are observed.
     *
     * @param onFailure is told of the exceptions of checks, each of which costs only its own kind of finding
     */
    public DiagnosisEngine(Account account, Checks checks, BiConsumer<String, Throwable> onFailure) {
        this.checks = checks;
        this.account = account;
        this.fuses = new Fuses<>((kind, bug) -> onFailure.accept("the check " + kind.id(), bug));
        this.tracker = new EpisodeTracker(account.tracker().listen(new HoldEndings(account.tracker())));
        this.steps = new ArrayList<>(checks.steps(
                (kind, listener) -> account.tracker().listen(listener, bug -> fuses.blow(kind, bug))));
    }

    /** Adds a check that runs after all others. */
    public void addLast(FindingKind kind, Check check) {
        steps.add(new Checks.Step(kind, check));
    }

    /** Takes the place of an engine whose analysis has failed. No finding gets the number of an earlier one. */
    public void replace(DiagnosisEngine failed, long nowNanos) {
        tracker.numberAfter(failed.tracker);
        restartedNanos = OptionalLong.of(nowNanos);
    }

    /**
     * Advances to the given time and runs the checks if they are due. Call this method after each update of the
     * console's state and before {@link #diagnosis}.
     *
     * @param presentNanos the instant at which the nodes are judged; it is after {@code nowNanos} while the events lag
     */
    public void advance(ConsoleState state, boolean isLoadingHistory, long nowNanos, long presentNanos) {
        fuses.setTime(nowNanos);
        checks.follow(state.nodes(), presentNanos);
        DiagnosisScope.ObservationState sight = observationState(state);
        if (nowNanos >= dueNanos
                || presentNanos >= nodesDueNanos
                || sight != scope.observationState()
                || isLoadingHistory != lacksHistory) {
            lacksHistory = isLoadingHistory;
            examine(state, sight == DiagnosisScope.ObservationState.LIVE, nowNanos, presentNanos);

            scope = scope(sight, state, nowNanos);
        }
    }

    /** Makes the next call of {@link #advance} run the checks, however recently they have run. */
    public void makeDue() {
        dueNanos = Long.MIN_VALUE;
    }

    private void examine(ConsoleState state, boolean seesKeys, long nowNanos, long presentNanos) {
        examinedNanos = nowNanos;
        nodesDueNanos = presentNanos + MAX_INTERVAL_NANOS;
        account.bookRefusedConnections(state.nodes());
        account.bookUntil(nowNanos);
        if (seesKeys) {
            keysExaminedNanos = nowNanos;
            account.judge(nowNanos);
        }

        CheckRound now = new CheckRound(account, state, tracker, nowNanos, presentNanos);
        Predicate<FindingKind> possible = kind -> (seesKeys || !kind.needsKeys())
                && !(lacksHistory && kind.needsHistory())
                && (kind.isSeenThroughRelay() || !state.nodes().isRelay());
        for (Checks.Step step : steps) {
            if (possible.test(step.kind())) {
                fuses.run(step.kind(), () -> step.check().examine(now.of(step.kind())));
            }
        }
        now.finish();
        tracker.update(now, possible.and(kind -> !fuses.hasFailed(kind)));
        diagnosis = null;
        int wanted = Math.max(
                account.chargedHolds().size(),
                account.tracker().keys().contended().size());
        dueNanos = nowNanos
                + Math.clamp(
                        Math.max(wanted, now.claimedKeys()) * NANOS_PER_WANTED_KEY, Check.SECOND, MAX_INTERVAL_NANOS);
    }

    private DiagnosisScope.ObservationState observationState(ConsoleState state) {
        if (state.target().isEmpty()) {
            return DiagnosisScope.ObservationState.NO_SERVER;
        }
        if (state.link().isLive() && account.tracker().isCurrent()) {
            return DiagnosisScope.ObservationState.LIVE;
        }
        boolean wasLive = scope.isLive() || scope.observationState() == DiagnosisScope.ObservationState.INTERRUPTED;
        return wasLive ? DiagnosisScope.ObservationState.INTERRUPTED : DiagnosisScope.ObservationState.NOT_YET;
    }

    private DiagnosisScope scope(DiagnosisScope.ObservationState sight, ConsoleState state, long nowNanos) {
        Coverage coverage = account.tracker().coverage();
        long fromNanos = Math.max(coverage.fromNanos(nowNanos), nowNanos - TimeWindow.HOUR.nanos());
        long heardNanos = Math.max(fromNanos, coverage.toNanos(nowNanos));
        return new DiagnosisScope(
                sight,
                fromNanos,
                heardNanos,
                heardNanos - fromNanos - coverage.observedNanos(fromNanos, heardNanos),
                account.tracker().events(),
                Optional.empty(),
                CheckRound.inMemoryServerStartNanos(state).stream()
                        .filter(startNanos -> Math.abs(fromNanos - startNanos) < 5 * Check.SECOND)
                        .findFirst(),
                account.serviceLevel(nowNanos),
                DiagnosisScope.BlindSpots.of(coverage, nowNanos),
                new DiagnosisScope.Failures(
                        fuses.failed(),
                        restartedNanos.stream()
                                .filter(nanos -> nowNanos - nanos < TimeWindow.HOUR.nanos())
                                .findAny()));
    }

    /** Has the finding with this number go on from what a monitor has told of the same occurrence at this instant. */
    public void continueFrom(Finding told, long toldNanos, long number) {
        tracker.continueFrom(told, number, toldNanos <= scope.fromNanos());
        diagnosis = null;
    }

    /** Returns whether the checks last saw current keys, and were not waiting for the server's history. */
    public boolean canJudgeHarm() {
        return scope.isLive() && !lacksHistory;
    }

    /** Returns when the checks last saw current keys, which is the moment that the findings about keys tell of. */
    public long keysExaminedNanos() {
        return keysExaminedNanos;
    }

    /** Returns when the checks last ran. */
    public long examinedNanos() {
        return examinedNanos;
    }

    public EpisodeTracker episodes() {
        return tracker;
    }

    /** Returns what had been observed when the checks last ran. */
    public DiagnosisScope scope() {
        return scope;
    }

    /** Returns the problems found by the latest run of the checks. The same instance is returned until the next run. */
    public Diagnosis diagnosis() {
        if (diagnosis == null) {
            diagnosis = tracker.diagnosis(scope);
        }
        return diagnosis;
    }
}
