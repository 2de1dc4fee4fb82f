package io.ticketing.protocol;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses durations as users type them and as Ticketing prints them: {@code 10s}, {@code 10 s}, {@code 500ms},
 * {@code 1m}, {@code 0,5s}, {@code 2 min 05 s}, {@code 1h30m}, {@code 1d}. This class is thread-safe.
 */
public final class DurationText {
    private static final String NUMBER = "\\d{1,19}(?:[.,]\\d{1,20})?|[.,]\\d{1,20}";
    private static final Pattern BARE = Pattern.compile(NUMBER);
    private static final Pattern TERM = Pattern.compile("\\G ?(" + NUMBER + ") ?(\\p{L}+)");

    /** Matches numbers such as 1,000 and 1.000, which mean a thousand in one language and one in another. */
    private static final Pattern GROUPED = Pattern.compile("(?<![\\d.,])[1-9]\\d{0,2}([.,])\\d{3}(?!\\d)");

    private DurationText() {}

    /**
     * Parses an unsigned duration with units, of up to 292 years. Returns empty for any other text, including the
     * ambiguous "1,000 s".
     */
    public static Optional<Duration> read(String text) {
        return nanos(TypedText.plain(text))
                .filter(nanos -> nanos.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) <= 0)
                .map(nanos -> Duration.ofNanos(nanos.longValue()));
    }

    /**
     * Parses a duration like {@link #read(String)}, but a number without a unit gets this unit, which must be
     * {@code MILLIS} or {@code SECONDS}.
     */
    public static Optional<Duration> read(String text, ChronoUnit unit) {
        String typed = TypedText.plain(text);
        return read(BARE.matcher(typed).matches() ? typed + name(unit) : typed);
    }

    /**
     * Parses a duration as a whole number of the unit, which must be {@code MILLIS} or {@code SECONDS}. An integer
     * without a unit is returned as it is, even if it is negative.
     *
     * @throws IllegalArgumentException with a message for the user, if the text is not a duration or would have to be
     *     rounded
     */
    public static long whole(String text, ChronoUnit unit) {
        String typed = TypedText.plain(text);
        if (typed.matches("[+-]?\\d{1,18}")) {
            return Long.parseLong(typed);
        }
        String quoted = "\"" + KeyText.escaped(typed) + "\"";
        if (GROUPED.matcher(typed).find()) {
            throw new IllegalArgumentException(
                    quoted
                            + " is ambiguous, because the separator could mark thousands or decimals; write it without the separator, such as 1500 or 1500ms.");
        }
        long nanos = read(typed, unit)
                .orElseThrow(() -> new IllegalArgumentException(quoted + " is not a duration; write a number of "
                        + name(unit) + ", or one with a unit, such as 10s, 2min or 1h."))
                .toNanos();
        long step = unit.getDuration().toNanos();
        if (nanos % step != 0) {
            throw new IllegalArgumentException("The value must be in whole " + name(unit) + ", but " + quoted
                    + " lies between " + nanos / step + " and " + (nanos / step + 1) + "; write a whole number.");
        }
        return nanos / step;
    }

    /**
     * Parses a duration like {@link #whole}, but returns empty if it is invalid or not between {@code min} and
     * {@code max} inclusive.
     */
    public static OptionalInt wholeInRange(String text, ChronoUnit unit, int min, int max) {
        try {
            long count = whole(text, unit);
            return count < min || count > max ? OptionalInt.empty() : OptionalInt.of((int) count);
        } catch (IllegalArgumentException expected) {
            return OptionalInt.empty();
        }
    }

    private static Optional<BigDecimal> nanos(String typed) {
        if (GROUPED.matcher(typed).results().anyMatch(found -> found.group(1).equals(","))) {
            return Optional.empty();
        }
        BigDecimal sum = BigDecimal.ZERO;
        ChronoUnit before = ChronoUnit.FOREVER;
        Matcher term = TERM.matcher(typed);
        while (term.find()) {
            Optional<ChronoUnit> unit = unit(term.group(2));
            if (unit.isEmpty() || unit.get().compareTo(before) >= 0) {
                break;
            }
            before = unit.get();
            sum = sum.add(new BigDecimal(term.group(1).replace(',', '.'))
                    .multiply(BigDecimal.valueOf(before.getDuration().toNanos())));
            if (term.end() == typed.length()) {
                return Optional.of(sum);
            }
        }
        return Optional.empty();
    }

    private static Optional<ChronoUnit> unit(String word) {
        return switch (word.toLowerCase(Locale.ROOT)) {
            case "ms", "msec", "millisecond", "milliseconds", "millisekunde", "millisekunden" ->
                Optional.of(ChronoUnit.MILLIS);
            case "s", "sec", "secs", "second", "seconds", "sek", "sekunde", "sekunden" ->
                Optional.of(ChronoUnit.SECONDS);
            case "m", "min", "mins", "minute", "minutes", "minuten" -> Optional.of(ChronoUnit.MINUTES);
            case "h", "hr", "hour", "hours", "std", "stunde", "stunden" -> Optional.of(ChronoUnit.HOURS);
            case "d", "day", "days", "tag", "tage" -> Optional.of(ChronoUnit.DAYS);
            default -> Optional.empty();
        };
    }

    private static String name(ChronoUnit unit) {
        return switch (unit) {
            case MILLIS -> "milliseconds";
            case SECONDS -> "seconds";
            default -> throw new IllegalArgumentException("The unit must be MILLIS or SECONDS, but is " + unit + ".");
        };
    }
}
