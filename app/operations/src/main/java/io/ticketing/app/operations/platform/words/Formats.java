package io.ticketing.app.operations.platform.words;

import java.text.DecimalFormatSymbols;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.util.HexFormat;
import java.util.Locale;

/**
 * Formats numbers, durations and times consistently throughout the program. Fencing tokens and owner ids are plain
 * unsigned digits, so that users can copy them.
 */
public final class Formats {
    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);
    private static final DateTimeFormatter MILLIS = DateTimeFormatter.ofPattern("SSS", Locale.ROOT);
    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    private Formats() {}

    /** Formats an unsigned 64-bit number with all its digits. */
    public static String unsigned(long number) {
        return Long.toUnsignedString(number);
    }

    /** Marks a formatted value with ≈ if it is an estimate. */
    public static String estimated(String value, boolean isEstimate) {
        return isEstimate ? "≈" + value : value;
    }

    /** Formats a duration like "0.4 s", "17 s", "2 min 05 s" or "3 h 20 min". A negative duration counts as zero. */
    public static String seconds(long nanos) {
        double seconds = Math.max(0, nanos) / (double) NANOS_PER_SECOND;
        if (seconds < 9.95) {
            return String.format(Locale.getDefault(), "%.1f s", seconds);
        }
        long whole = Math.round(seconds);
        if (whole >= 7_200) {
            return String.format(Locale.getDefault(), "%d h %02d min", whole / 3_600, whole / 60 % 60);
        }
        return whole < 120 ? whole + " s" : String.format(Locale.getDefault(), "%d min %02d s", whole / 60, whole % 60);
    }

    /** Formats a lease like "30 s", with one decimal if it is not a whole number of seconds. */
    public static String leaseSeconds(long millis) {
        return millis % 1_000 == 0
                ? millis / 1_000 + " s"
                : String.format(Locale.getDefault(), "%.1f s", millis / 1_000.0);
    }

    /** Formats a duration like "0.31 ms" or "12 ms". */
    public static String millis(long nanos) {
        double millis = nanos / 1e6;
        return String.format(Locale.getDefault(), millis < 10 ? "%.2f ms" : "%.0f ms", millis);
    }

    /** Formats a count with an English noun for the command line, such as "1 key" or "2 keys". */
    public static String counted(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    /** Formats a count with the locale's digit grouping. */
    public static String count(long number) {
        return String.format(Locale.getDefault(), "%,d", number);
    }

    /** Formats the local time of day with milliseconds, using the locale's decimal separator. */
    public static String timeOfDay(long wallMillis) {
        ZonedDateTime time = Instant.ofEpochMilli(wallMillis).atZone(ZoneId.systemDefault());
        char decimalSign = DecimalFormatSymbols.getInstance(Locale.getDefault()).getDecimalSeparator();
        return CLOCK.format(time) + decimalSign + MILLIS.format(time);
    }

    /** Formats the local time of day with whole seconds. */
    public static String clockTime(long wallMillis) {
        return CLOCK.format(Instant.ofEpochMilli(wallMillis).atZone(ZoneId.systemDefault()));
    }

    /** Formats the local date in ISO 8601, followed by the {@link #timeOfDay}. */
    public static String dayAndTime(long wallMillis) {
        return Instant.ofEpochMilli(wallMillis).atZone(ZoneId.systemDefault()).toLocalDate() + " "
                + timeOfDay(wallMillis);
    }

    /** Formats a number with one decimal, according to the locale. */
    public static String decimal(double number) {
        return String.format(Locale.getDefault(), "%.1f", number);
    }

    /** Formats the local date and time with whole seconds, according to the locale. */
    public static String dateTime(Instant instant) {
        return DateTimeFormatter.ofLocalizedDateTime(FormatStyle.MEDIUM)
                .withLocale(Locale.getDefault())
                .withZone(ZoneId.systemDefault())
                .format(instant);
    }

    /** Formats bytes as pairs of hex digits, separated by spaces. */
    public static String hex(byte[] bytes) {
        return HexFormat.ofDelimiter(" ").formatHex(bytes);
    }

    /**
     * Formats a duration like {@link #millis} below one second, and otherwise like {@link #seconds}. A negative
     * duration counts as zero.
     */
    public static String duration(long nanos) {
        return nanos < NANOS_PER_SECOND ? millis(Math.max(0, nanos)) : seconds(nanos);
    }
}
