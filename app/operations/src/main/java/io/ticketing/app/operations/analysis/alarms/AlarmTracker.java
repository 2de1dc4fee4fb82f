package io.ticketing.app.operations.analysis.alarms;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides when alarms start and end. An alarm starts at the first evaluation at which its threshold is exceeded. It
 * ends once the threshold has not been exceeded for ten seconds, and its end is dated to the start of that period, so a
 * flapping value causes only one alarm. The number of alarms is limited.
 */
final class AlarmTracker {
    /** An alarm ends only after this long within its limit, so that a value near the limit raises just one. */
    static final long QUIET_NANOS = 10_000_000_000L;

    static final int MAX_CURRENT = 200;
    static final int MAX_ENDED = 500;

    private final Map<Cause, ActiveAlarm> current = new LinkedHashMap<>();
    private final ArrayDeque<Alarm> ended = new ArrayDeque<>();
    private long lastNumber;
    private int more;

    /** Identifies an alarm by its threshold and the key, node or server that exceeds it. */
    record Cause(Threshold threshold, AlarmSubject about) {}

    /**
     * The measured value of an exceeded threshold.
     *
     * @param isReachableByPeers for an unreachable node, whether other nodes are in contact with it
     */
    record Excess(double value, boolean isReachableByPeers) {}

    /** An active alarm. */
    private static final class ActiveAlarm {
        private Alarm alarm;
        private @Nullable ClockReading quietSince;

        ActiveAlarm(Alarm alarm) {
            this.alarm = alarm;
        }
    }

    /**
     * Applies the results of one evaluation of the thresholds, and returns the alarms that started or ended. A cause is
     * a threshold together with a key, node or server.
     *
     * @param passed the exceeded thresholds with their values
     * @param judged tests whether a cause could be evaluated; the alarms of other causes stay active
     * @param startOf returns since when a newly exceeded threshold has been exceeded
     * @param nowOf returns the moment at which a threshold was evaluated
     */
    List<Alarm> evaluate(
            Map<Cause, Excess> passed,
            Predicate<Cause> judged,
            Function<Cause, ClockReading> startOf,
            Function<Threshold, ClockReading> nowOf) {
        List<Alarm> news = new ArrayList<>();
        current.forEach((cause, alarm) -> note(
                alarm, Optional.ofNullable(passed.get(cause)), judged.test(cause), nowOf.apply(cause.threshold())));
        List<Cause> over = current.entrySet().stream()
                .filter(entry ->
                        isOver(entry.getValue(), nowOf.apply(entry.getKey().threshold())))
                .map(Map.Entry::getKey)
                .toList();
        over.forEach(cause -> news.add(end(cause, nowOf.apply(cause.threshold()))));
        more = 0;
        passed.forEach((cause, excess) -> start(cause, excess, startOf).ifPresent(news::add));
        return news;
    }

    private static void note(ActiveAlarm alarm, Optional<Excess> excess, boolean isJudged, ClockReading now) {
        if (excess.isPresent()) {
            alarm.alarm =
                    alarm.alarm.worsened(excess.get().value(), excess.get().isReachableByPeers());
            alarm.quietSince = null;
        } else if (!isJudged) {
            alarm.quietSince = null;
        } else if (alarm.quietSince == null) {
            alarm.quietSince = now;
        }
    }

    private static boolean isOver(ActiveAlarm alarm, ClockReading now) {
        ClockReading since = alarm.quietSince;
        return since != null && now.nanos() - since.nanos() >= QUIET_NANOS;
    }

    private Optional<Alarm> start(Cause cause, Excess excess, Function<Cause, ClockReading> startOf) {
        if (current.containsKey(cause)) {
            return Optional.empty();
        }
        // Only alarms about keys are limited. They cannot end while the server is down, and must not crowd out the
        // alarm that the server is down.
        if (current.size() >= MAX_CURRENT && cause.about() instanceof AlarmSubject.OfKey) {
            more++;
            return Optional.empty();
        }
        Alarm alarm = new Alarm(
                ++lastNumber,
                cause.threshold(),
                cause.about(),
                startOf.apply(cause),
                Optional.empty(),
                excess.value(),
                excess.isReachableByPeers());
        current.put(cause, new ActiveAlarm(alarm));
        return Optional.of(alarm);
    }

    private Alarm end(Cause cause, ClockReading now) {
        ActiveAlarm alarm = Objects.requireNonNull(current.remove(cause));
        ClockReading since = alarm.quietSince;
        Alarm over = alarm.alarm.ended(since == null ? now : since);
        ended.addFirst(over);
        if (ended.size() > MAX_ENDED) {
            ended.removeLast();
        }
        return over;
    }

    /** Ends the alarms of all thresholds that are no longer wanted. */
    void retain(Predicate<Threshold> wanted, ClockReading now) {
        List<Cause> unwanted = current.keySet().stream()
                .filter(cause -> !wanted.test(cause.threshold()))
                .toList();
        unwanted.forEach(cause -> end(cause, now));
    }

    long lastNumber() {
        return lastNumber;
    }

    /**
     * Shifts all alarm numbers past those that another tracker has issued. Code that announces new alarms relies on
     * increasing numbers.
     */
    void numberAfter(long taken) {
        lastNumber += taken;
        current.values().forEach(alarm -> alarm.alarm = alarm.alarm.numberedAfter(taken));
        for (int left = ended.size(); left > 0; left--) {
            ended.addLast(ended.removeFirst().numberedAfter(taken));
        }
    }

    void clear() {
        current.clear();
        ended.clear();
        more = 0;
    }

    AlarmsSnapshot snapshot(long missedEvents) {
        List<Alarm> stand = current.values().stream().map(alarm -> alarm.alarm).toList();
        return new AlarmsSnapshot(stand, List.copyOf(ended), more, missedEvents);
    }
}
