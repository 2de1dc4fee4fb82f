package io.ticketing.app.operations.analysis.alarms;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.output.export.ClockMapping;
import org.junit.jupiter.api.Test;

class AlarmFormatterTest {
    private static final ClockMapping START = new ClockMapping(5 * SECOND, 1_764_590_400_000L);

    private final AlarmFormatter formatter = new AlarmFormatter();

    @Test
    void aThresholdIsExplainedWithTheShareThatWasTyped() {
        assertThat(formatter.meaning(new Threshold.Share(RefusalKind.BUSY, 0.25, 60 * SECOND)))
                .startsWith("More than 0.25 % ");
        assertThat(formatter.meaning(new Threshold.Share(RefusalKind.BUSY, 12.5, 60 * SECOND)))
                .startsWith("More than 12.5 % ");
    }

    @Test
    void onlyAnOldAlarmHasADate() {
        String today = formatter.timestamp(START, 6 * SECOND);
        String tomorrow = formatter.timestamp(START, 5 * SECOND + 24 * 3_600 * SECOND);

        assertThat(today).matches("\\d\\d:\\d\\d:\\d\\d");
        assertThat(tomorrow).matches("\\d{4}-\\d\\d-\\d\\d " + today);
    }
}
