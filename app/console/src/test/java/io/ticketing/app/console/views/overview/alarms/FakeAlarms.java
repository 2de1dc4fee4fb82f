package io.ticketing.app.console.views.overview.alarms;

import io.ticketing.app.operations.analysis.alarms.Alarm;
import io.ticketing.app.operations.analysis.alarms.AlarmSource;
import io.ticketing.app.operations.analysis.alarms.AlarmSubject;
import io.ticketing.app.operations.analysis.alarms.AlarmsSnapshot;
import io.ticketing.app.operations.analysis.alarms.Threshold;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Optional;

/**
 * A fake source of alarms, which returns the alarms that a test has set and records the thresholds that it is asked to
 * watch.
 */
public final class FakeAlarms implements AlarmSource {
    AlarmsSnapshot newest = AlarmsSnapshot.NONE;
    List<Threshold> watched = List.of();

    @Override
    public AlarmsSnapshot newest() {
        return newest;
    }

    @Override
    public void watch(List<Threshold> thresholds) {
        watched = thresholds;
    }

    List<String> watchedTexts() {
        return watched.stream().map(Threshold::text).toList();
    }

    public void setAlarms(List<Alarm> current, Alarm... ended) {
        newest = new AlarmsSnapshot(current, List.of(ended), 0, 0);
    }

    /** Returns an active alarm for too many waiters on a key, which started at the given time. */
    public static Alarm of(long number, String key, long nanos) {
        return new Alarm(
                number,
                new Threshold.Waiters(10),
                new AlarmSubject.OfKey(Key.of(key)),
                new ClockMapping(nanos, nanos / 1_000_000),
                Optional.empty(),
                11,
                false);
    }

    public static Alarm ended(Alarm alarm, long nanos) {
        return new Alarm(
                alarm.number(),
                alarm.threshold(),
                alarm.about(),
                alarm.start(),
                Optional.of(new ClockMapping(nanos, nanos / 1_000_000)),
                alarm.worst(),
                false);
    }
}
