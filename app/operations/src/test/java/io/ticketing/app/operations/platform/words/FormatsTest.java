package io.ticketing.app.operations.platform.words;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FormatsTest {
    private final Locale before = Locale.getDefault();

    @BeforeEach
    void chooseTheLanguage() {
        Locale.setDefault(Locale.US);
    }

    @AfterEach
    void restoreTheLanguage() {
        Locale.setDefault(before);
    }

    @ParameterizedTest
    @CsvSource({
        "-1, 0 s, 0.0 s",
        "0.00031, 0.31 ms, 0.0 s",
        "0.003, 3 ms, 0.0 s",
        "0.4, 400 ms, 0.4 s",
        "0.9996, 1 s, 1.0 s",
        "1.312, 1.3 s, 1.3 s",
        "9.96, 10 s, 10 s",
        "59.6, 1 min, 1 min 00 s",
        "119, 1 min 59 s, 1 min 59 s",
        "1800, 30 min, 30 min 00 s",
        "3900, 1 h 05 min, 1 h 05 min",
        "183600, 2 d 03 h, 2 d 03 h"
    })
    void aRunningDurationKeepsTheZerosThatAFixedOneDrops(double seconds, String fixed, String running) {
        assertThat(Formats.duration(Math.round(seconds * 1e9))).isEqualTo(fixed);
        assertThat(Formats.seconds(Math.round(seconds * 1e9))).isEqualTo(running);
    }

    @ParameterizedTest
    @CsvSource({"0, 0 s", "14300, 14.3 s", "60000, 1 min", "64250, 1 min 04.25 s"})
    void anInstantOfARunKeepsItsFraction(long millis, String text) {
        assertThat(Formats.sinceStart(millis)).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({"0, 0 s", "999, 999 ms", "1000, 1 s", "1012, 1.012 s", "64250, 1 min 04.25 s"})
    void aMeasurementKeepsItsMilliseconds(long millis, String text) {
        assertThat(Formats.measured(Duration.ofMillis(millis))).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({"0, 0 KiB", "1, 1 KiB", "1048575, 1 MiB", "1572864, 1.5 MiB", "2147483648, 2 GiB"})
    void aSizeHasTheLargestUnitThatFits(long bytes, String text) {
        assertThat(Formats.size(bytes)).isEqualTo(text);
    }

    @Test
    void numbersHaveTheSeparatorsOfTheLanguage() {
        assertThat(Formats.count(-123_456)).isEqualTo("-123,456");
        assertThat(Formats.rate(1 / 60.0)).isEqualTo("0.017");

        Locale.setDefault(Locale.GERMANY);

        assertThat(Formats.count(1_234_567)).isEqualTo("1.234.567");
        assertThat(Formats.share(0.005)).isEqualTo("0,5 %");
        assertThat(Formats.share(0.997)).isEqualTo("99,7 %");
        assertThat(Formats.share(1)).isEqualTo("100 %");
        assertThat(Formats.offset(Duration.ofMillis(-1_500))).isEqualTo("-1,5 s");
    }

    @Test
    void aTimeHasTwentyFourHoursWithAndWithoutItsDate() {
        long then = LocalDateTime.parse("2026-03-02T23:00:41.007")
                .atZone(ZoneId.systemDefault())
                .toInstant()
                .toEpochMilli();

        assertThat(Formats.timeOfDay(then)).isEqualTo("23:00:41.007");
        assertThat(Formats.moment(then, then)).isEqualTo("23:00:41");
        assertThat(Formats.moment(then, then + Duration.ofHours(12).toMillis())).isEqualTo("2026-03-02 23:00:41");
    }

    @Test
    void anEstimateDoesNotPretendToSeconds() {
        long millis = LocalDateTime.parse("2026-03-02T13:17:32")
                .atZone(ZoneId.systemDefault())
                .toInstant()
                .toEpochMilli();

        assertThat(Formats.roughMoment(millis, millis + 60_000)).isEqualTo("≈13:18");
        assertThat(Formats.roughMoment(millis, millis)).isEqualTo("≈13:17");
        assertThat(Formats.roughMoment(millis, millis + 86_400_000)).isEqualTo("2026-03-02 ≈13:18");
        assertThat(Formats.roughDuration(37_000_000_000L)).isEqualTo("≈40 s");
        assertThat(Formats.roughDuration(381_000_000_000L)).isEqualTo("≈6 min");
    }
}
