package io.ticketing.app.threshold;

import static io.ticketing.app.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AlarmWordsTest {
    private static final Moment START = new Moment(5 * SECOND, 1_764_590_400_000L);

    private final AlarmWords words = new AlarmWords();

    @Test
    void onlyAnAlarmOfAnotherDayHasADate() {
        String today = words.when(START, 6 * SECOND);
        String tomorrow = words.when(START, 5 * SECOND + 24 * 3_600 * SECOND);

        assertThat(today).matches("\\d\\d:\\d\\d:\\d\\d");
        assertThat(tomorrow).endsWith(", " + today).hasSizeGreaterThan(today.length() + 4);
    }
}
