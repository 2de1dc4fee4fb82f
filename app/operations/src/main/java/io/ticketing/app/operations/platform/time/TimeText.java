package io.ticketing.app.operations.platform.time;

import io.ticketing.protocol.DurationText;
import io.ticketing.protocol.TypedText;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.chrono.IsoChronology;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.FormatStyle;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Parses times as users type them and as the product prints them. It accepts a date, a time of day with or without a
 * zone, both together, or a minus sign and a duration for a time that long ago. If the date or the year is missing, the
 * most recent matching time is used. Instances are immutable.
 *
 * @param zone the zone for times that do not specify one
 * @param nowMillis the current time, in milliseconds since 1970
 */
public record TimeText(ZoneId zone, long nowMillis) {
    private static final Pattern DAY_AND_TIME = Pattern.compile(
            "(?:(?<day>.+?)(?:T|,? ))??(?<hour>\\d{1,2})(?<rest>:\\d{2}(?::\\d{2}(?:[.,]\\d{1,9})?)?)"
                    + "(?: ?(?<half>[ap])\\.?m\\.?)?(?: ?(?<zone>Z|UTC|GMT|(?:UTC|GMT)?[+-][\\d:]{1,8}))?",
            Pattern.CASE_INSENSITIVE);

    /**
     * The accepted date formats. A form such as 02/03/2026 is excluded, because some users read it as February and
     * others as March.
     */
    private static final List<String> DAYS = List.of("uuuu-M-d", "uuuu/M/d", "d.M.uuuu", "d.M.uu", "d.M.");

    /**
     * Parses a time into milliseconds since 1970, or returns empty if the text is not a time. If the text has two
     * {@linkplain #readings readings}, returns the later one unless that is in the future.
     */
    public OptionalLong read(String text) {
        return readings(text).reduce((first, second) -> second <= nowMillis ? second : first);
    }

    /**
     * Returns all times that the text can mean, earliest first, in milliseconds since 1970. There are two for a date
     * and time without a zone in the hour that repeats when daylight saving time ends. There are none if the text is
     * not a time.
     */
    public LongStream readings(String text) {
        String typed = TypedText.plain(text);
        if (typed.isEmpty()) {
            return LongStream.empty();
        }
        if (typed.startsWith("-")) {
            return DurationText.read(typed.substring(1)).stream().mapToLong(ago -> nowMillis - ago.toMillis());
        }
        try {
            return LongStream.of(at(typed)
                    .mapToLong(moment -> moment.toInstant().toEpochMilli())
                    .distinct()
                    .toArray());
        } catch (DateTimeException | ArithmeticException _) {
            return LongStream.empty();
        }
    }

    private Stream<ZonedDateTime> at(String typed) {
        Matcher parts = DAY_AND_TIME.matcher(typed);
        if (!parts.matches()) {
            return Stream.of(day(typed).atStartOfDay(zone));
        }
        String named = parts.group("zone");
        ZoneId where = named == null ? zone : ZoneId.of(named.toUpperCase(Locale.ROOT));
        LocalTime time = LocalTime.parse("00" + parts.group("rest").replace(',', '.'))
                .withHour(hour(Integer.parseInt(parts.group("hour")), parts.group("half")));
        String day = parts.group("day");
        if (day == null) {
            return Stream.of(latest(time, where));
        }
        ZonedDateTime first = ZonedDateTime.of(day(day), time, where);
        return Stream.of(first, first.withLaterOffsetAtOverlap());
    }

    private static int hour(int typed, @Nullable String half) {
        if (half == null) {
            return typed;
        }
        return ChronoField.CLOCK_HOUR_OF_AMPM.checkValidIntValue(typed) % 12 + (half.equalsIgnoreCase("p") ? 12 : 0);
    }

    /**
     * Returns the most recent occurrence of a time of day. Just after midnight, 23:50 is on the previous day. In the
     * hour that repeats when daylight saving time ends, 02:50 may be its first occurrence.
     */
    private ZonedDateTime latest(LocalTime time, ZoneId where) {
        ZonedDateTime now = Instant.ofEpochMilli(nowMillis).atZone(where);
        ZonedDateTime today = now.with(time);
        return Stream.of(today, today.withEarlierOffsetAtOverlap())
                .filter(moment -> !moment.isAfter(now))
                .findFirst()
                .orElseGet(() -> now.minusDays(1).with(time));
    }

    private LocalDate day(String typed) {
        return Stream.concat(
                        DAYS.stream().map(pattern -> formatter(pattern, Locale.ROOT)),
                        Stream.of(Locale.getDefault(), Locale.US, Locale.UK, Locale.GERMANY)
                                .flatMap(TimeText::printedDays))
                .flatMap(format -> day(typed, format).stream())
                .findFirst()
                .orElseThrow(() -> new DateTimeException("Not a date: " + typed));
    }

    /** Returns the date formats that the console's tables use, with and without a year. */
    private static Stream<DateTimeFormatter> printedDays(Locale locale) {
        return Stream.of(
                        DateTimeFormatterBuilder.getLocalizedDateTimePattern(
                                FormatStyle.MEDIUM, null, IsoChronology.INSTANCE, locale),
                        DateTimeFormatterBuilder.getLocalizedDateTimePattern("MMMd", IsoChronology.INSTANCE, locale))
                .map(pattern -> formatter(pattern.replaceAll("y+", "uuuu"), locale));
    }

    private static DateTimeFormatter formatter(String pattern, Locale locale) {
        return new DateTimeFormatterBuilder()
                .parseCaseInsensitive()
                .appendPattern(pattern)
                .toFormatter(locale)
                .withResolverStyle(ResolverStyle.STRICT);
    }

    private Optional<LocalDate> day(String typed, DateTimeFormatter format) {
        try {
            TemporalAccessor read = format.parse(typed);
            return Optional.of(
                    read.isSupported(ChronoField.YEAR) ? LocalDate.from(read) : latestDay(MonthDay.from(read)));
        } catch (DateTimeException _) {
            return Optional.empty();
        }
    }

    private LocalDate latestDay(MonthDay day) {
        LocalDate today = LocalDate.ofInstant(Instant.ofEpochMilli(nowMillis), zone);
        int year = today.getYear();
        while (!day.isValidYear(year) || day.atYear(year).isAfter(today)) {
            year--;
        }
        return day.atYear(year);
    }
}
