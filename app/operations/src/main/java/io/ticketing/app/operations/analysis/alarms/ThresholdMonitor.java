package io.ticketing.app.operations.analysis.alarms;

import io.ticketing.app.operations.analysis.account.Account;
import io.ticketing.app.operations.analysis.locks.EndedSpan;
import io.ticketing.app.operations.analysis.locks.LockListener;
import io.ticketing.app.operations.analysis.nodes.NodeAbsences;
import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.ConsoleState;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Checks the account and the nodes against alarm thresholds. What happened before the server was selected is ignored.
 * While keys and events are not arriving, alarms that depend on them neither start nor end. This class is not
 * thread-safe.
 */
public final class ThresholdMonitor implements LockListener {
    private final NodeAbsences absences;
    private final boolean isLiteral;
    private final AlarmTracker alarms = new AlarmTracker();
    private final Map<Threshold, ThresholdGauge> gauges = new LinkedHashMap<>();
    private Account account;
    private ConsoleState state = ConsoleState.EMPTY;
    private long sinceNanos;
    private boolean hasSeenEvents;
    private boolean isLoadingHistory;
    private long missedEvents;

    /**
     * Creates a monitor without any thresholds.
     *
     * @param isLiteral whether even the default thresholds count what is normal for a key's use
     */
    public ThresholdMonitor(NodeAbsences absences, boolean isLiteral, Account account) {
        this.absences = absences;
        this.isLiteral = isLiteral;
        this.account = account;
        account.tracker().listen(this);
    }

    /** Replaces the watched thresholds. Those that were already watched keep their state. */
    public void watch(List<Threshold> thresholds, ClockReading now) {
        gauges.keySet().retainAll(thresholds);
        thresholds.forEach(threshold -> gauges.computeIfAbsent(threshold, this::newGauge));
        alarms.retain(gauges::containsKey, now);
    }

    private ThresholdGauge newGauge(Threshold threshold) {
        return new ThresholdGauge(threshold, excusesNormalUse(threshold), account, absences, sinceNanos);
    }

    private boolean excusesNormalUse(Threshold threshold) {
        return !isLiteral && threshold.isDefault();
    }

    /** Sets whether the history is loading. Until then it is not known what is normal for a key. */
    public void setLoadingHistory(boolean isLoading) {
        isLoadingHistory = isLoading;
    }

    /** Forgets all alarms, and goes on with the account of another server. */
    public void restart(Account nextAccount, long nowNanos) {
        account = nextAccount;
        sinceNanos = nowNanos;
        hasSeenEvents = false;
        missedEvents = 0;
        account.tracker().listen(this);
        alarms.clear();
        gauges.replaceAll((threshold, _) -> newGauge(threshold));
    }

    /**
     * Takes one update of the console's state, which the account has already booked.
     *
     * @param hasEvents whether it had any event, even of keys that are not watched; events that were missed before the
     *     first one predate the observation
     */
    public void accept(ConsoleState next, Changes changes, boolean hasEvents) {
        state = next;
        missedEvents += hasSeenEvents ? changes.missedEvents() : 0;
        hasSeenEvents |= hasEvents;
        gauges.values().forEach(gauge -> changes.keys().forEach(gauge::noteQueue));
    }

    @Override
    public void waitEnded(EndedSpan wait) {
        if (wait.end() != null && wait.span().toNanos() - sinceNanos >= 0) {
            gauges.values()
                    .forEach(gauge -> wait.span().keys().forEach(key -> gauge.noteWait(key, wait.lastedNanos())));
        }
    }

    /**
     * Evaluates the thresholds, and returns the alarms that started or ended since the last call. Call this method
     * several times a second.
     *
     * @param observed the moment up to which the keys and events are known
     * @param present the moment at which the nodes are judged
     */
    public List<Alarm> evaluate(ClockReading observed, ClockReading present) {
        Function<Threshold, ClockReading> nowOf =
                threshold -> threshold instanceof Threshold.NodeDown ? present : observed;
        Map<AlarmTracker.Cause, AlarmTracker.Excess> passed = new HashMap<>();
        gauges.forEach((threshold, gauge) -> {
            if (canEvaluate(threshold)) {
                gauge.measure(state, nowOf.apply(threshold).nanos())
                        .forEach((about, figure) -> passed.put(
                                new AlarmTracker.Cause(threshold, about),
                                new AlarmTracker.Excess(figure, isHeardByPeers(about))));
            }
        });
        return alarms.evaluate(passed, this::canEnd, cause -> startOf(cause, nowOf.apply(cause.threshold())), nowOf);
    }

    private boolean isHeardByPeers(AlarmSubject subject) {
        return state.nodes().all().stream()
                .anyMatch(node -> ThresholdGauge.subjectOf(node).equals(subject) && absences.isHeardByPeers(node));
    }

    private ClockReading startOf(AlarmTracker.Cause cause, ClockReading now) {
        OptionalLong since = gaugeOf(cause).exceededSince(cause.about(), state);
        long agoNanos = Math.max(0, now.nanos() - since.orElse(now.nanos()));
        return new ClockReading(now.nanos() - agoNanos, now.wallMillis() - TimeUnit.NANOSECONDS.toMillis(agoNanos));
    }

    /** Numbers the alarms after those of the monitor that this one replaces. */
    public void numberAfter(ThresholdMonitor replaced) {
        alarms.numberAfter(replaced.alarms.lastNumber());
    }

    private boolean canEnd(AlarmTracker.Cause cause) {
        return canEvaluate(cause.threshold()) && !gaugeOf(cause).mayWaitTooLong(cause.about(), state);
    }

    private ThresholdGauge gaugeOf(AlarmTracker.Cause cause) {
        return Objects.requireNonNull(gauges.get(cause.threshold()));
    }

    private boolean canEvaluate(Threshold threshold) {
        boolean isSeen = state.link().isLive() && account.tracker().isCurrent();
        return !threshold.needsTheLiveState() || (isSeen && !(isLoadingHistory && excusesNormalUse(threshold)));
    }

    /** Returns the current alarms. */
    public AlarmsSnapshot snapshot() {
        return alarms.snapshot(missedEvents);
    }
}
