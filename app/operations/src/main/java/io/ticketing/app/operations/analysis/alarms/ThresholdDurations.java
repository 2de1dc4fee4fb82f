package io.ticketing.app.operations.analysis.alarms;

import io.ticketing.protocol.DurationText;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Formats and parses the durations and numbers in a threshold. */
final class ThresholdDurations {
    private static final List<Unit> LARGEST_FIRST = List.of(
            new Unit("h", 3_600_000_000_000L),
            new Unit("min", 60_000_000_000L),
            new Unit("s", 1_000_000_000L),
            new Unit("ms", 1_000_000L));

    private record Unit(String name, long nanos) {}

    private ThresholdDurations() {}

    /** Formats a duration in the largest unit that gives a whole number, such as "90s" or "5min". */
    static String text(long nanos) {
        Unit unit = unitOf(nanos);
        return number(nanos / (double) unit.nanos()) + unit.name();
    }

    /** Like {@link #text}, but omits the number if it is 1, as in "3/min". */
    static String unitText(long nanos) {
        Unit unit = unitOf(nanos);
        return nanos == unit.nanos() ? unit.name() : text(nanos);
    }

    private static Unit unitOf(long nanos) {
        return LARGEST_FIRST.stream()
                .filter(unit -> nanos % unit.nanos() == 0 && nanos > 0)
                .findFirst()
                .orElse(LARGEST_FIRST.get(2));
    }

    /**
     * Parses a duration, or returns empty if the text is invalid. A unit without a number means one of that unit, as in
     * "3/min".
     */
    static Optional<Duration> read(String text) {
        return DurationText.read(text.chars().allMatch(Character::isLetter) ? "1" + text : text);
    }

    /** Formats a number without an exponent or trailing zeros. */
    static String number(double number) {
        return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
    }
}
