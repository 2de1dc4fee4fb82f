package io.ticketing.app.cli.inspect;

import io.ticketing.app.cli.base.CommandPart;
import io.ticketing.app.operations.platform.time.TimeText;
import io.ticketing.app.operations.recording.Recording;
import io.ticketing.protocol.DurationText;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.stream.LongStream;

/**
 * Parses the value of {@code --at}: a time of day, a date and time, an offset from the start ({@code +90s}) or an
 * offset from the end ({@code -5m}).
 */
final class MomentArgument {
    /** How far the end of the history that a server stores may lag behind the present. */
    private static final long HISTORY_LAG_MILLIS = 3_000;

    private final String typed;
    private final CommandPart command;

    MomentArgument(String typed, CommandPart command) {
        this.typed = typed;
        this.command = command;
    }

    /** Returns the instant on the recording's clock. A time outside the recording is a usage error. */
    long in(Recording recording) {
        return inside(
                recording,
                "the recording",
                isOffset()
                        ? LongStream.of(offset(recording))
                        : wallMillis(recording.wallMillis(recording.endNanos())).map(recording::nanos));
    }

    /**
     * Returns how long before {@code nowMillis} the given time was. The caller uses the result to request that part of
     * the server's stored history.
     */
    Duration age(long nowMillis) {
        long ageMillis =
                isOffset() ? 0 : nowMillis - wallMillis(nowMillis).min().orElseThrow();
        if (ageMillis < 0) {
            throw command.usageError("--at " + typed + " is in the future.");
        }
        return Duration.ofMillis(ageMillis);
    }

    /**
     * Returns the given time as an instant in the history fetched from a server, where {@code -5m} counts back from
     * {@code nowMillis}.
     */
    long inHistory(Recording history, long nowMillis) {
        return inside(
                history,
                "the history that the server has around that time",
                isOffset()
                        ? LongStream.of(offset(history))
                        : wallMillis(nowMillis)
                                .map(millis -> nowMillis - millis < HISTORY_LAG_MILLIS
                                        ? Math.min(history.nanos(millis), history.endNanos())
                                        : history.nanos(millis)));
    }

    private long inside(Recording recording, String what, LongStream readings) {
        long[] inside = readings.filter(nanos -> nanos >= recording.startNanos() && nanos <= recording.endNanos())
                .toArray();
        if (inside.length == 0) {
            throw command.usageError("--at " + typed + " is outside " + what + ", which runs from "
                    + Instant.ofEpochMilli(recording.startWallMillis()) + " to "
                    + Instant.ofEpochMilli(recording.wallMillis(recording.endNanos())) + ".");
        }
        if (inside.length > 1) {
            command.warn("--at " + typed + " occurs twice in " + what
                    + ", because the clocks went back. The first occurrence is used. For the second, use --at "
                    + Instant.ofEpochMilli(recording.wallMillis(inside[1])) + ".");
        }
        return inside[0];
    }

    private boolean isOffset() {
        return typed.strip().startsWith("+");
    }

    private long offset(Recording recording) {
        return recording.startNanos()
                + DurationText.read(typed.strip().substring(1), ChronoUnit.SECONDS)
                        .orElseThrow(() -> command.usageError(
                                "--at " + typed + " is not a valid offset. Use a form such as +12.5 or +2min."))
                        .toNanos();
    }

    /** Returns the times that the text can mean, the earliest first. */
    private LongStream wallMillis(long endMillis) {
        long[] readings =
                new TimeText(ZoneId.systemDefault(), endMillis).readings(typed).toArray();
        if (readings.length == 0) {
            throw command.usageError("--at " + typed
                    + " is not a valid time. Use a form such as 19:25:48, 2026-03-02 12:03, +90s or -5m.");
        }
        return LongStream.of(readings);
    }
}
