package io.ticketing.app.operations.analysis.alarms;

import io.ticketing.app.operations.analysis.nodes.NodeAbsences;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternTracker;
import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Checks the console's state and the server's events against alarm thresholds. Events from before the server was
 * selected are ignored. While keys and events are not arriving, alarms that depend on them neither start nor end. This
 * class is not thread-safe.
 */
public final class ThresholdMonitor {
    private final Predicate<Key> keyFilter;
    private final NodeAbsences absences;
    private final Exemptions ofDefaults;
    private ThresholdInputs watched;
    private final AlarmTracker alarms = new AlarmTracker();
    private final Map<Threshold, ThresholdGauge> gauges = new LinkedHashMap<>();
    private long sinceNanos;
    private boolean hasSeenEvents;
    private long missedEvents;

    /**
     * Creates a monitor without any thresholds.
     *
     * @param keyFilter selects the keys that are considered
     * @param patterns knows the use of each key, which the default thresholds respect; without it, they are literal too
     */
    public ThresholdMonitor(
            Predicate<Key> keyFilter, NodeAbsences absences, Optional<Supplier<PatternTracker>> patterns) {
        this.ofDefaults = patterns.<Exemptions>map(ExemptionsByUse::new).orElse(Exemptions.NONE);
        this.absences = absences;
        this.keyFilter = keyFilter;
        this.watched = new ThresholdInputs(keyFilter, absences);
    }

    /** Replaces the watched thresholds. Those that were already watched keep their state. */
    public void watch(List<Threshold> thresholds, ClockReading now) {
        gauges.keySet().retainAll(thresholds);
        thresholds.forEach(threshold -> gauges.computeIfAbsent(threshold, this::newGauge));
        alarms.retain(gauges::containsKey, now);
    }

    private ThresholdGauge newGauge(Threshold threshold) {
        return new ThresholdGauge(threshold, threshold.isDefault() ? ofDefaults : Exemptions.NONE);
    }

    /** Applies one update of the console's state. */
    public void accept(ConsoleState state, Changes changes, long nowNanos) {
        if (changes.newServer() && changes.replaceAll()) {
            reset(nowNanos);
        }
        watched.apply(state, changes);
        List<Long> leaderChanges = watched.newLeaderChanges().stream()
                .filter(atNanos -> atNanos - sinceNanos >= 0)
                .toList();
        countMissed(changes);
        List<ReportedKey> keys = changes.keys().stream()
                .filter(key -> key.waiters() > 0 && keyFilter.test(key.key()))
                .toList();
        List<ReportedEvent> events =
                changes.events().stream().filter(this::counts).toList();
        gauges.values().forEach(gauge -> gauge.accept(watched, keys, events, leaderChanges));
    }

    private void reset(long nowNanos) {
        sinceNanos = nowNanos;
        hasSeenEvents = false;
        missedEvents = 0;
        watched = new ThresholdInputs(keyFilter, absences);
        alarms.clear();
        gauges.replaceAll((threshold, _) -> newGauge(threshold));
    }

    /** Counts missed events. Those before the first received event predate the observation and are ignored. */
    private void countMissed(Changes changes) {
        missedEvents += hasSeenEvents ? changes.missedEvents() : 0;
        hasSeenEvents = hasSeenEvents || !changes.events().isEmpty();
    }

    private boolean counts(ReportedEvent event) {
        return event.atNanos() - sinceNanos >= 0 && event.keys().stream().anyMatch(keyFilter);
    }

    /**
     * Evaluates the thresholds, and returns the alarms that started or ended since the last call. Call this method
     * several times a second.
     */
    public List<Alarm> evaluate(ClockReading now) {
        Map<AlarmTracker.Cause, AlarmTracker.Excess> passed = new HashMap<>();
        gauges.forEach((threshold, gauge) -> {
            if (canEvaluate(threshold)) {
                gauge.measure(watched, now.nanos())
                        .forEach((about, figure) -> passed.put(
                                new AlarmTracker.Cause(threshold, about),
                                new AlarmTracker.Excess(figure, watched.isHeardByPeers(about))));
            }
        });
        return alarms.evaluate(passed, this::canEnd, cause -> startOf(cause, now), now);
    }

    private ClockReading startOf(AlarmTracker.Cause cause, ClockReading now) {
        OptionalLong since = gaugeOf(cause).exceededSince(cause.about(), watched);
        long agoNanos = Math.max(0, now.nanos() - since.orElse(now.nanos()));
        return new ClockReading(now.nanos() - agoNanos, now.wallMillis() - TimeUnit.NANOSECONDS.toMillis(agoNanos));
    }

    /** Numbers the alarms after those of the monitor that this one replaces. */
    public void numberAfter(ThresholdMonitor replaced) {
        alarms.numberAfter(replaced.alarms.lastNumber());
    }

    private boolean canEnd(AlarmTracker.Cause cause) {

        return canEvaluate(cause.threshold()) && !gaugeOf(cause).mayWaitTooLong(cause.about(), watched);
    }

    private ThresholdGauge gaugeOf(AlarmTracker.Cause cause) {
        return Objects.requireNonNull(gauges.get(cause.threshold()));
    }

    private boolean canEvaluate(Threshold threshold) {
        return watched.isLive() || !threshold.needsTheLiveState();
    }

    /** Returns the current alarms. */
    public AlarmsSnapshot snapshot() {
        return alarms.snapshot(missedEvents);
    }
}
