package io.ticketing.app.ui.overview;

import io.ticketing.app.export.Instants;
import io.ticketing.app.insight.InsightSnapshot;
import io.ticketing.app.names.Names;
import io.ticketing.app.state.ConsoleState;
import io.ticketing.app.threshold.Alarm;
import io.ticketing.app.threshold.AlarmsSnapshot;
import io.ticketing.app.threshold.Threshold;
import io.ticketing.app.words.Formats;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * All that the overview shows of one moment. Immutable, but for the names.
 *
 * @param thresholds those that count for this server
 */
public record Situation(
        ConsoleState state,
        InsightSnapshot insight,
        AlarmsSnapshot alarms,
        List<Threshold> thresholds,
        Instants now,
        Names names) {
    private static final long UNAMBIGUOUS_NANOS = TimeUnit.HOURS.toNanos(12);

    /** The clock time of a local monotonic instant, with its date if it is long ago. */
    public String time(long nanos) {
        long millis = now.wallMillisAt(nanos);
        return nanosSince(nanos) < UNAMBIGUOUS_NANOS
                ? Formats.clockTime(millis)
                : Formats.dateTime(Instant.ofEpochMilli(millis));
    }

    /** The alarms that stand, then those that ended. */
    public List<Alarm> allAlarms() {
        return Stream.concat(alarms.current().stream(), alarms.ended().stream()).toList();
    }

    long nanosSince(long nanos) {
        return now.nowNanos() - nanos;
    }
}
