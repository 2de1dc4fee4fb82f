package io.ticketing.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DurationTextTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "10|10000",
                "10s|10000",
                "10 s|10000",
                "10\u202fS|10000",
                "1m|60000",
                "0,5s|500",
                ".5|500",
                "0,250 s|250",
                "1.500 s|1500",
                "250ms|250",
                "2 min 05 s|125000",
                "1h30m|5400000",
                "2 Minuten|120000",
                "1d|86400000"
            })
    void durationsAreReadAsPeopleTypeThem(String typed, long millis) {
        assertThat(DurationText.read(typed, ChronoUnit.SECONDS)).contains(Duration.ofMillis(millis));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "s", "-5s", "1m30", "5s 5s", "1:30", "1,000 ms", "3 months", "NaN", "999999999999d"})
    void ambiguousTextIsNotADuration(String typed) {
        assertThat(DurationText.read(typed, ChronoUnit.SECONDS)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "0,5s|between 0 and 1",
                "1.000|thousands or decimals",
                "1,000 s|thousands or decimals",
                "soon|is not a duration"
            })
    void wholeSecondsAreNeitherRoundedNorGuessed(String typed, String cause) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> DurationText.whole(typed, ChronoUnit.SECONDS))
                .withMessageContaining(cause);
    }
}
