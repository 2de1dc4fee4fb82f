package io.ticketing.app.operations.analysis.alarms;

import io.ticketing.app.operations.analysis.account.Account;
import io.ticketing.app.operations.analysis.locks.EndedSpan;
import io.ticketing.app.operations.analysis.locks.LockListener;
import io.ticketing.app.operations.analysis.nodes.NodeAbsences;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.ConsoleState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * Checks the account and the nodes against alarm thresholds. What happened before the server was selected is ignored.
 * While keys and events are not arriving, alarms that depend on them neither start nor end.
 *
 * <p>An alarm starts at the first evaluation at which its threshold is exceeded. It ends once the threshold has not been
 * exceeded for ten seconds, and its end is dated to the start of that period. This class is not thread-safe.
 */
public final class ThresholdMonitor implements LockListener {
    /** An alarm ends only after this long within its limit, so that a value near the limit raises just one. */
    private static final long QUIET_NANOS = 10_000_000_000L;

    static final int MAX_CURRENT = 200;
    static final int MAX_ENDED = 500;

    private final NodeAbsences absences;
    private final boolean isLiteral;
    private final Map<Threshold, ThresholdGauge> gauges = new LinkedHashMap<>();
    private final Map<Cause, Alarm> current = new LinkedHashMap<>();
    private final Map<Cause, ClockMapping> quietSince = new HashMap<>();
    private final List<Alarm> ended = new ArrayList<>();
    private long lastNumber;
    private int more;
    private Account account;
    private ConsoleState state = ConsoleState.EMPTY;
    private long sinceNanos;
    private boolean hasSeenEvents;
    private boolean isLoadingHistory;
    private long missedEvents;

    /** Identifies an alarm by its threshold and the key, node or server that exceeds it. */
    private record Cause(Threshold threshold, AlarmSubject about) {}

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

    /** Replaces the watched thresholds. Those that were already watched keep their state, and the alarms of the others end. */
    public void watch(List<Threshold> thresholds, ClockMapping now) {
        gauges.keySet().retainAll(thresholds);
        thresholds.forEach(threshold -> gauges.computeIfAbsent(threshold, this::newGauge));
        List.copyOf(current.keySet()).stream()
                .filter(cause -> !gauges.containsKey(cause.threshold()))
                .forEachOrdered(cause -> end(cause, now));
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
        current.clear();
        quietSince.clear();
        ended.clear();
        more = 0;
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
    public List<Alarm> evaluate(ClockMapping observed, ClockMapping present) {
        Function<Threshold, ClockMapping> nowOf =
                threshold -> threshold instanceof Threshold.NodeDown ? present : observed;
        Map<Cause, Double> exceeded = new HashMap<>();
        gauges.forEach((threshold, gauge) -> {
            if (canEvaluate(threshold)) {
                gauge.measure(state, nowOf.apply(threshold).nowNanos())
                        .forEach((about, figure) -> exceeded.put(new Cause(threshold, about), figure));
            }
        });
        List<Alarm> news = new ArrayList<>();
        for (Cause cause : List.copyOf(current.keySet())) {
            ClockMapping now = nowOf.apply(cause.threshold());
            if (exceeded.containsKey(cause) || !canEnd(cause)) {
                quietSince.remove(cause);
            } else if (now.nowNanos()
                            - quietSince.computeIfAbsent(cause, _ -> now).nowNanos()
                    >= QUIET_NANOS) {
                news.add(end(cause, now));
            }
        }
        more = 0;
        exceeded.forEach((cause, figure) ->
                raise(cause, figure, nowOf.apply(cause.threshold())).ifPresent(news::add));
        return news;
    }

    /** Records that a threshold is exceeded, and returns the alarm if that starts one. */
    private Optional<Alarm> raise(Cause cause, double figure, ClockMapping now) {
        boolean isHeard = isHeardByPeers(cause.about());
        if (current.computeIfPresent(cause, (_, alarm) -> alarm.worsened(figure, isHeard)) != null) {
            return Optional.empty();
        }
        // Only alarms about keys are limited. They cannot end while the server is down, and must not crowd out the
        // alarm that the server is down.
        if (current.size() >= MAX_CURRENT && cause.about() instanceof AlarmSubject.OfKey) {
            more++;
            return Optional.empty();
        }
        Alarm alarm = new Alarm(
                ++lastNumber, cause.threshold(), cause.about(), startOf(cause, now), Optional.empty(), figure, isHeard);
        current.put(cause, alarm);
        return Optional.of(alarm);
    }

    private Alarm end(Cause cause, ClockMapping now) {
        Alarm over = Objects.requireNonNull(current.remove(cause))
                .ended(Objects.requireNonNullElse(quietSince.remove(cause), now));
        ended.addFirst(over);
        if (ended.size() > MAX_ENDED) {
            ended.removeLast();
        }
        return over;
    }

    private boolean isHeardByPeers(AlarmSubject subject) {
        return state.nodes().all().stream()
                .anyMatch(node -> ThresholdGauge.subjectOf(node).equals(subject) && absences.isHeardByPeers(node));
    }

    private ClockMapping startOf(Cause cause, ClockMapping now) {
        OptionalLong since = gaugeOf(cause).exceededSince(cause.about(), state);
        return now.at(Math.min(now.nowNanos(), since.orElse(now.nowNanos())));
    }

    /**
     * Numbers the alarms after those of the monitor that this one replaces. Code that announces new alarms relies on
     * increasing numbers.
     */
    public void numberAfter(ThresholdMonitor replaced) {
        long taken = replaced.lastNumber;
        lastNumber += taken;
        current.replaceAll((_, alarm) -> alarm.numberedAfter(taken));
        ended.replaceAll(alarm -> alarm.numberedAfter(taken));
    }

    private boolean canEnd(Cause cause) {
        return canEvaluate(cause.threshold()) && !gaugeOf(cause).mayWaitTooLong(cause.about(), state);
    }

    private ThresholdGauge gaugeOf(Cause cause) {
        return Objects.requireNonNull(gauges.get(cause.threshold()));
    }

    private boolean canEvaluate(Threshold threshold) {
        boolean isSeen = state.link().isLive() && account.tracker().isCurrent();
        return !threshold.needsTheLiveState() || (isSeen && !(isLoadingHistory && excusesNormalUse(threshold)));
    }

    /** Returns the current alarms. */
    public AlarmsSnapshot snapshot() {
        return new AlarmsSnapshot(List.copyOf(current.values()), List.copyOf(ended), more, missedEvents);
    }
}
