package io.ticketing.app.operations.platform.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.protocol.DurationText;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimeTextTest {
    private static final Instant NOW = Instant.parse("2026-12-24T20:00:00Z");
    private final TimeText times = new TimeText(ZoneId.of("Europe/Berlin"), NOW.toEpochMilli());

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "9:05|2026-12-24T08:05:00Z",
                "19:25:48|2026-12-24T18:25:48Z",
                "23:50|2026-12-23T22:50:00Z",
                "12:05 am|2026-12-23T23:05:00Z",
                "19:25 UTC|2026-12-24T19:25:00Z",
                "2026-12-24 19:25:48|2026-12-24T18:25:48Z",
                "2026-07-01T19:25:48+0100|2026-07-01T18:25:48Z",
                "2026-12-24 19:25:48,114 -05:00|2026-12-25T00:25:48.114Z",
                "02.03.2026 12:03|2026-03-02T11:03:00Z",
                "2.3.26|2026-03-01T23:00:00Z",
                "Dec 31, 19:25:48.114|2025-12-31T18:25:48.114Z",
                "23. Dez., 19:25:48,114|2026-12-23T18:25:48.114Z",
                "23 Oct 9:05|2026-10-23T07:05:00Z",
                "-5 min|2026-12-24T19:55:00Z",
                "-0,5h|2026-12-24T19:30:00Z"
            })
    void timesAreReadAsPeopleTypeThem(String typed, Instant meant) {
        assertThat(times.read(typed)).hasValue(meant.toEpochMilli());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "25:00", "13:00 pm", "30.02.2026", "02/03/2026 12:03", "12:03+2500", "-5", "1203"})
    void impossibleOrAmbiguousTimesAreRejected(String typed) {
        assertThat(times.read(typed)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "en-US", "en-GB", "en-CA", "en-AU", "en-IN", "de-DE", "de-AT", "de-CH"})
    void timesThatTheConsolePrintsCanBeParsed(String language) {
        Locale before = Locale.getDefault();
        Locale.setDefault(Locale.forLanguageTag(language));
        try {
            TimeText here = new TimeText(ZoneId.systemDefault(), NOW.toEpochMilli());
            long then = NOW.toEpochMilli() - 1_234;
            assertThat(here.read(Formats.timeOfDay(then))).hasValue(then);
            assertThat(here.read(Formats.dayAndTime(then))).hasValue(then);
            assertThat(here.read(Formats.zonedDateTime(Instant.ofEpochMilli(then))))
                    .hasValue(then - then % 1_000);
            assertThat(here.read(Formats.dateTime(NOW))).hasValue(NOW.toEpochMilli());
            assertThat(DurationText.read(Formats.seconds(400_000_000))).contains(Duration.ofMillis(400));
            assertThat(DurationText.read(Formats.seconds(125_000_000_000L))).contains(Duration.ofSeconds(125));
            assertThat(DurationText.read(Formats.duration(310_000))).contains(Duration.ofNanos(310_000));
        } finally {
            Locale.setDefault(before);
        }
    }

    @Test
    void aFutureTimeInTheRepeatedHourMeansItsFirstOccurrence() {
        TimeText atTenPastTwoAgain = new TimeText(
                ZoneId.of("Europe/Berlin"),
                Instant.parse("2026-10-25T01:10:00Z").toEpochMilli());

        assertThat(atTenPastTwoAgain.read("02:50"))
                .hasValue(Instant.parse("2026-10-25T00:50:00Z").toEpochMilli());
    }

    @ParameterizedTest
    @CsvSource({
        "2026-10-25T00:10:00Z, 2026-10-25T00:30:00Z",
        "2026-10-25T01:29:59Z, 2026-10-25T00:30:00Z",
        "2026-10-25T01:30:00Z, 2026-10-25T01:30:00Z",
        "2026-12-24T20:00:00Z, 2026-10-25T01:30:00Z"
    })
    void aDateAndTimeInTheRepeatedHourMeanTheLatestOccurrenceSoFar(Instant now, Instant meant) {
        assertThat(new TimeText(ZoneId.of("Europe/Berlin"), now.toEpochMilli()).read("25.10.2026 02:30"))
                .hasValue(meant.toEpochMilli());
    }

    @Test
    void onlyARepeatedTimeWithoutAZoneHasTwoReadings() {
        long first = Instant.parse("2026-10-25T00:30:00Z").toEpochMilli();

        assertThat(times.readings("Oct 25, 02:30")).containsExactly(first, first + 3_600_000);
        assertThat(times.readings("2026-10-25 02:30+02:00")).containsExactly(first);
        assertThat(times.readings("2026-10-25 03:00")).hasSize(1);
        assertThat(times.readings("2026-03-29 02:30")).hasSize(1);
    }
}
