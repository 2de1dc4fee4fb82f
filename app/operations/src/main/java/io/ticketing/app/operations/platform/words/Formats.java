package io.ticketing.app.operations.platform.words;

import java.text.DecimalFormatSymbols;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * The one format of each kind of value that people read. Only the separators in numbers depend on the language. Tables
 * call these methods for each visible cell many times a second, so none of them parses a format string. This class is
 * thread-safe.
 */
public final class Formats {
    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);
    private static final DateTimeFormatter ZONE = DateTimeFormatter.ofPattern("xxx", Locale.ROOT);
    private static final Map<Locale, DecimalFormatSymbols> SYMBOLS = new ConcurrentHashMap<>();
    private static final long UNAMBIGUOUS_MILLIS = Duration.ofHours(12).toMillis();
    private static final List<String> SIZE_UNITS = List.of("KiB", "MiB", "GiB", "TiB");
    private static final long MINUTE_SECONDS = 60;
    private static final long HOUR_SECONDS = 3_600;
    private static final long DAY_SECONDS = 86_400;

    /** From here on, a number with one decimal would be rounded to ten. */
    private static final double TWO_DIGITS = 9.95;

    /** What happens to the zeros at the end of "5.0 s" and "2 min 00 s". */
    private enum Zeros {
        KEPT,
        DROPPED
    }

    private Formats() {}

    /**
     * Formats a duration like "0.31 ms", "12 ms", "1.3 s", "17 s", "1 min 59 s", "30 min", "3 h 20 min" or "2 d 03 h". A
     * negative duration counts as zero.
     */
    public static String duration(long nanos) {
        double millis = nanos / 1e6;
        if (nanos <= 0 || Math.round(millis) >= 1_000) {
            return fromSeconds(nanos, Zeros.DROPPED);
        }
        return number(millis, millis < 1 ? 2 : millis < TWO_DIGITS ? 1 : 0, Zeros.DROPPED) + " ms";
    }

    /** Does the same as {@link #duration(long)}. */
    public static String duration(Duration length) {
        return duration(TimeUnit.NANOSECONDS.convert(length));
    }

    /**
     * Formats a duration that counts up or down while it is shown. Unlike {@link #duration(long)}, it keeps its zeros
     * and has no milliseconds, so that the text does not jump: "2 min 00 s", "5.0 s", "0.4 s".
     */
    public static String seconds(long nanos) {
        return fromSeconds(nanos, Zeros.KEPT);
    }

    /**
     * Formats the result of a measurement that is compared with others, like "312 ms" or "1.012 s". It is a {@link #duration(long)} that
     * is rounded to whole milliseconds.
     */
    public static String measured(Duration length) {
        long millis = length.plusNanos(500_000).toMillis();
        return millis < 1_000 ? duration(Duration.ofMillis(millis)) : sinceStart(millis);
    }

    /** Formats a duration that may be negative, such as the difference between two clocks. */
    public static String offset(Duration difference) {
        return (difference.isNegative() ? "-" : "") + duration(difference.abs());
    }

    /**
     * Formats an instant of a run as the time since its start, like "1 min 14.25 s". It keeps the milliseconds, so that
     * close instants can be told apart.
     */
    public static String sinceStart(long millis) {
        long minutes = millis / 60_000;
        double seconds = millis % 60_000 / 1e3;
        String rest = number(seconds, 3, Zeros.DROPPED) + " s";
        if (minutes == 0) {
            return rest;
        }
        return duration(Duration.ofMinutes(minutes)) + (seconds == 0 ? "" : (seconds < 10 ? " 0" : " ") + rest);
    }

    private static String fromSeconds(long nanos, Zeros zeros) {
        double seconds = Math.max(0, nanos) / 1e9;
        long whole = Math.round(seconds);
        if (whole < MINUTE_SECONDS) {
            return number(seconds, seconds < TWO_DIGITS ? 1 : 0, zeros) + " s";
        }
        if (whole < HOUR_SECONDS) {
            return twoUnits(whole / MINUTE_SECONDS + " min", whole % MINUTE_SECONDS, " s", zeros);
        }
        return whole < DAY_SECONDS
                ? twoUnits(whole / HOUR_SECONDS + " h", whole % HOUR_SECONDS / MINUTE_SECONDS, " min", zeros)
                : twoUnits(whole / DAY_SECONDS + " d", whole % DAY_SECONDS / HOUR_SECONDS, " h", zeros);
    }

    private static String twoUnits(String larger, long rest, String unit, Zeros zeros) {
        return rest == 0 && zeros == Zeros.DROPPED ? larger : larger + " " + padded(rest, 2) + unit;
    }

    /** Formats the local time of day like "23:58:00". */
    public static String clockTime(long wallMillis) {
        return CLOCK.format(local(wallMillis));
    }

    /** Formats the {@link #clockTime} with milliseconds. */
    public static String timeOfDay(long wallMillis) {
        return clockTime(wallMillis) + symbols().getDecimalSeparator() + padded(Math.floorMod(wallMillis, 1_000), 3);
    }

    /** Formats the local date like "2026-03-02". */
    public static String date(long wallMillis) {
        return local(wallMillis).toLocalDate().toString();
    }

    /** Formats the local date and time like "2026-03-02 23:58:00". */
    public static String dateTime(Instant instant) {
        return local(instant.toEpochMilli()).toLocalDate() + " " + clockTime(instant.toEpochMilli());
    }

    /** Formats the {@link #dateTime} with its offset from UTC, for a document that may be read in another time zone. */
    public static String zonedDateTime(Instant instant) {
        return dateTime(instant) + " " + ZONE.format(local(instant.toEpochMilli()));
    }

    /** Formats the {@link #dateTime} with milliseconds. */
    public static String dayAndTime(long wallMillis) {
        return local(wallMillis).toLocalDate() + " " + timeOfDay(wallMillis);
    }

    /** Formats a recent instant as its {@link #clockTime}, and one that is half a day old as its {@link #dateTime}. */
    public static String moment(long wallMillis, long nowWallMillis) {
        return nowWallMillis - wallMillis < UNAMBIGUOUS_MILLIS
                ? clockTime(wallMillis)
                : dateTime(Instant.ofEpochMilli(wallMillis));
    }

    /** Formats an estimated {@link #moment} to the minute, like "≈23:58". */
    public static String roughMoment(long wallMillis, long nowWallMillis) {
        // What has happened is not rounded into the future.
        long latestMillis = wallMillis <= nowWallMillis ? nowWallMillis : Long.MAX_VALUE;
        String exact = moment(Math.min(wallMillis + 30_000, latestMillis), nowWallMillis);
        int clock = exact.lastIndexOf(' ') + 1;
        return exact.substring(0, clock) + "≈" + exact.substring(clock, exact.lastIndexOf(':'));
    }

    /** Formats an estimated duration to ten seconds or, from two minutes on, to the minute: "≈40 s", "≈6 min". */
    public static String roughDuration(long nanos) {
        long stepNanos = TimeUnit.SECONDS.toNanos(nanos < TimeUnit.MINUTES.toNanos(2) ? 10 : 60);
        return "≈" + duration(Math.max(1, Math.round(nanos / (double) stepNanos)) * stepNanos);
    }

    private static ZonedDateTime local(long wallMillis) {
        return Instant.ofEpochMilli(wallMillis).atZone(ZoneId.systemDefault());
    }

    /** Formats a count like "12,345". */
    public static String count(long number) {
        StringBuilder digits = new StringBuilder().append(number);
        for (int at = digits.length() - 3; at > (number < 0 ? 1 : 0); at -= 3) {
            digits.insert(at, symbols().getGroupingSeparator());
        }
        return digits.toString();
    }

    /** Formats a count with an English noun for the command line, such as "1 key" or "2 keys". */
    public static String counted(long number, String noun) {
        return count(number) + " " + noun + (number == 1 ? "" : "s");
    }

    /** Formats a number with one decimal. */
    public static String decimal(double number) {
        return number(number, 1, Zeros.KEPT);
    }

    /** Formats how often something happens, like "0", "0.017", "2.5" or "1,250". */
    public static String rate(double rate) {
        return rate == 0 ? "0" : number(rate, decimalsOf(rate), Zeros.KEPT);
    }

    /** Formats a share, of which 1 is the whole, like "0.5 %", "42 %" or, just short of the whole, "99.7 %". */
    public static String share(double share) {
        double percent = 100 * share;
        double missing = Math.abs(100 - percent);
        return number(percent, decimalsOf(missing <= 0.5 ? missing : percent), Zeros.DROPPED) + " %";
    }

    /** Formats a percentage that the user has chosen, like "12.5 %". Unlike a measured {@link #share}, it keeps its decimals. */
    public static String chosenPercent(double percent) {
        return number(percent, 6, Zeros.DROPPED) + " %";
    }

    /** Formats a size like "12 KiB", "1.5 MiB", "456 MiB" or "2 GiB". */
    public static String size(long bytes) {
        double amount = Math.ceil(bytes / 1024.0);
        int unit = 0;
        while (Math.round(amount) >= 1024 && unit < SIZE_UNITS.size() - 1) {
            amount /= 1024;
            unit++;
        }
        return number(amount, decimalsOf(amount), Zeros.DROPPED) + " " + SIZE_UNITS.get(unit);
    }

    /** Formats a fencing token or an owner as plain unsigned digits, so that users can copy it. */
    public static String unsigned(long number) {
        return Long.toUnsignedString(number);
    }

    /** Formats bytes as pairs of hex digits, separated by spaces. */
    public static String hex(byte[] bytes) {
        return HexFormat.ofDelimiter(" ").formatHex(bytes);
    }

    /** Marks a formatted value with ≈ if it is an estimate. */
    public static String estimated(String value, boolean isEstimate) {
        return isEstimate ? "≈" + value : value;
    }

    private static int decimalsOf(double value) {
        return value < 0.095 ? 3 : value < TWO_DIGITS ? 1 : 0;
    }

    private static String number(double value, int decimals, Zeros zeros) {
        long scale = Math.powExact(10L, decimals);
        long scaled = Math.round(Math.abs(value) * scale);
        if (decimals > 0 && zeros == Zeros.DROPPED && scaled % 10 == 0) {
            return number(value, decimals - 1, zeros);
        }
        String whole = (value < 0 && scaled > 0 ? "-" : "") + count(scaled / scale);
        return decimals == 0 ? whole : whole + symbols().getDecimalSeparator() + padded(scaled % scale, decimals);
    }

    private static String padded(long number, int length) {
        String digits = Long.toString(number);
        return "0".repeat(length - digits.length()) + digits;
    }

    private static DecimalFormatSymbols symbols() {
        return SYMBOLS.computeIfAbsent(Locale.getDefault(), DecimalFormatSymbols::getInstance);
    }
}
