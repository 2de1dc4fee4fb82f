package io.ticketing.app.cli.inspect.record;

import static io.ticketing.app.operations.analysis.findings.generator.VirtualTime.SECOND;

import io.ticketing.app.operations.analysis.findings.generator.Monitored;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;

/** A time as a surface prints it, and the instants for which that text can stand. */
record Moment(String text, long fromNanos, long toNanos) {
    static final String PATTERN = "(?:≈\\d\\d:\\d\\d|\\d\\d:\\d\\d:\\d\\d)";

    /** A request and its answer each travel for up to a millisecond, and events are dated to the millisecond. */
    private static final long TRAVEL_NANOS = 4_000_000;

    static Moment of(String text) {
        if (text.endsWith("Z")) {
            long nanos = nanosAt(Instant.parse(text));
            return new Moment(text, nanos - TRAVEL_NANOS, nanos + TRAVEL_NANOS);
        }
        ZonedDateTime start =
                Instant.ofEpochMilli(Monitored.CLOCK.nowWallMillis()).atZone(ZoneId.systemDefault());
        long nanos = nanosAt(start.with(LocalTime.parse(text.replace("≈", ""))).toInstant());
        return text.startsWith("≈")
                ? new Moment(text, nanos - 30 * SECOND, nanos + 30 * SECOND)
                : new Moment(text, nanos - TRAVEL_NANOS, nanos + SECOND + TRAVEL_NANOS);
    }

    private static long nanosAt(Instant time) {
        return Monitored.CLOCK.nanosAt(time.toEpochMilli());
    }

    boolean includes(long nanos) {
        return fromNanos <= nanos && nanos <= toNanos;
    }

    @Override
    public String toString() {
        return text;
    }
}
