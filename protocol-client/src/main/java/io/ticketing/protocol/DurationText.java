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
 * Reads durations as people type them and as the product prints them: {@code 10s}, {@code 10 s}, {@code 500ms}, {@code 1m},
 * {@code 0,5s}, {@code 2 min 05 s}, {@code 1h30m}, {@code 1d}. Any thread.
 */
public final class DurationText {
    private static final String NUMBER = "\\d{1,19}(?:[.,]\\d{1,20})?|[.,]\\d{1,20}";
    private static final Pattern BARE = Pattern.compile(NUMBER);
    private static final Pattern TERM = Pattern.compile("\\G ?(" + NUMBER + ") ?(\\p{L}+)");

    /** A thousand in one language and one in another. */
    private static final Pattern GROUPED = Pattern.compile("(?<![\\d.,])[1-9]\\d{0,2}([.,])\\d{3}(?!\\d)");

    private DurationText() {}

    /** A duration with its units and without a sign, up to 292 years; empty for anything else, "1,000 s" too. */
    public static Optional<Duration> read(String text) {
        return nanos(TypedText.plain(text))
                .filter(nanos -> nanos.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) <= 0)
                .map(nanos -> Duration.ofNanos(nanos.longValue()));
    }

    /** As {@link #read(String)}; a number alone counts in this unit, which is MILLIS or SECONDS. */
    public static Optional<Duration> read(String text, ChronoUnit unit) {
        String typed = TypedText.plain(text);
        return read(BARE.matcher(typed).matches() ? typed + name(unit) : typed);
    }

    /**
     * For a setting that counts in whole MILLIS or SECONDS: how many. A whole number alone is itself, also one below zero.
     *
     * @throws IllegalArgumentException with a sentence for people; nothing is rounded
     */
    public static long whole(String text, ChronoUnit unit) {
        String typed = TypedText.plain(text);
        if (typed.matches("[+-]?\\d{1,18}")) {
            return Long.parseLong(typed);
        }
        String quoted = "\"" + KeyText.escaped(typed) + "\"";
        if (GROUPED.matcher(typed).find()) {
            throw new IllegalArgumentException(quoted
                    + " may have thousands or decimals; write it without the separator, such as 1500 or 1500ms.");
        }
        long nanos = read(typed, unit)
                .orElseThrow(() -> new IllegalArgumentException(quoted + " is no duration; write a number of "
                        + name(unit) + ", or one with a unit, such as 10s, 2min or 1h."))
                .toNanos();
        long step = unit.getDuration().toNanos();
        if (nanos % step != 0) {
            throw new IllegalArgumentException("This counts in whole " + name(unit) + ", and " + quoted
                    + " lies between " + nanos / step + " and " + (nanos / step + 1) + "; write a whole number.");
        }
        return nanos / step;
    }

    /** As {@link #whole}; empty if it cannot be read or is not from {@code least} to {@code most}. */
    public static OptionalInt wholeInRange(String text, ChronoUnit unit, int least, int most) {
        try {
            long count = whole(text, unit);
            return count < least || count > most ? OptionalInt.empty() : OptionalInt.of((int) count);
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
            default -> throw new IllegalArgumentException("No setting counts in " + unit + ".");
        };
    }
}
