package io.ticketing.app.ui.alarms;

import io.ticketing.app.threshold.Alarm;
import io.ticketing.app.threshold.AlarmSubject;
import io.ticketing.app.threshold.AlarmsSnapshot;
import io.ticketing.app.threshold.Threshold;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Which alarms to speak of, and when: what starts together is told together, at most twice a minute, and one that comes and
 * goes once in ten minutes. What ended meanwhile is not told. Has no clock.
 */
final class AlarmNotices {
    static final long GATHER_NANOS = 2_000_000_000L;
    static final long APART_NANOS = 30_000_000_000L;
    static final long AGAIN_NANOS = 600_000_000_000L;

    private final Map<Cause, Long> told = new HashMap<>();
    private long lastNumber;
    private boolean hasTold;
    private long toldNanos;

    private record Cause(Threshold threshold, AlarmSubject about) {
        static Cause of(Alarm alarm) {
            return new Cause(alarm.threshold(), alarm.about());
        }
    }

    /** Those to speak of at this instant, the first to start first; mostly none. */
    List<Alarm> due(AlarmsSnapshot alarms, long nowNanos) {
        List<Alarm> started = alarms.current().stream()
                .filter(alarm -> alarm.number() > lastNumber)
                .toList();
        if (started.isEmpty() || isTooSoon(started.getFirst(), nowNanos)) {
            return List.of();
        }
        lastNumber = started.getLast().number();
        told.values().removeIf(at -> nowNanos - at >= AGAIN_NANOS);
        List<Alarm> news = started.stream()
                .filter(alarm -> told.putIfAbsent(Cause.of(alarm), nowNanos) == null)
                .toList();
        if (!news.isEmpty()) {
            hasTold = true;
            toldNanos = nowNanos;
        }
        return news;
    }

    private boolean isTooSoon(Alarm first, long nowNanos) {
        return nowNanos - first.start().nanos() < GATHER_NANOS || (hasTold && nowNanos - toldNanos < APART_NANOS);
    }
}
