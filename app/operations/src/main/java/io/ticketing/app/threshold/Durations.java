package io.ticketing.app.threshold;

import io.ticketing.protocol.DurationText;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** How times and numbers of a threshold are written and read. */
final class Durations {
    private static final List<Unit> LARGEST_FIRST = List.of(
            new Unit("h", 3_600_000_000_000L),
            new Unit("min", 60_000_000_000L),
            new Unit("s", 1_000_000_000L),
            new Unit("ms", 1_000_000L));

    private record Unit(String name, long nanos) {}

    private Durations() {}

    /** In the largest unit of which it is a whole number, such as "90s" or "5min". */
    static String text(long nanos) {
        Unit unit = unitOf(nanos);
        return number(nanos / (double) unit.nanos()) + unit.name();
    }

    /** The same; one of a unit is the unit alone, as in "3/min". */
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

    /** A unit alone is one of it, as in "3/min"; empty for what is no duration. */
    static Optional<Duration> read(String text) {
        return DurationText.read(text.chars().allMatch(Character::isLetter) ? "1" + text : text);
    }

    /** Of a text that can be {@linkplain #read read}. */
    static long nanos(String text) {
        return read(text).orElseThrow().toNanos();
    }

    /** Without an exponent, and without a fraction where there is none. */
    static String number(double number) {
        return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
    }
}
