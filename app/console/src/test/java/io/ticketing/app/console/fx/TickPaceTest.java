package io.ticketing.app.console.fx;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class TickPaceTest {
    private final TickPace pace = new TickPace(-100);

    @Test
    void theHighestRateLastsUntilTheLatestRequestedEnd() {
        assertThat(pace.intervalNanos(-100)).isEqualTo(TickPace.CALM_NANOS);

        pace.hurryUntil(50);
        pace.hurryUntil(10);

        assertThat(pace.intervalNanos(49)).isEqualTo(TickPace.SMOOTH_NANOS);
        assertThat(pace.intervalNanos(50)).isEqualTo(TickPace.CALM_NANOS);
    }

    @Test
    void aCountdownRaisesTheRateOfTicksButNotThatOfData() {
        pace.countDownUntil(50);

        assertThat(pace.intervalNanos(0)).isEqualTo(TickPace.COUNTDOWN_NANOS);
        assertThat(pace.dataIntervalNanos(0)).isEqualTo(TickPace.CALM_DATA_NANOS);
        assertThat(pace.intervalNanos(50)).isEqualTo(TickPace.CALM_NANOS);
    }

    @Test
    void aMinimisedWindowStaysSlowWhateverMovesInIt() {
        pace.setOnScreen(false);
        pace.countDownUntil(50);
        pace.hurryUntil(50);

        assertThat(pace.intervalNanos(0)).isEqualTo(TickPace.RESTING_NANOS);
    }

    @Test
    void aWindowThatCountsSecondsStaysAwakeAndOneThatChangesRarelyRests() {
        long second = TimeUnit.SECONDS.toNanos(1);
        pace.noteChange(10 * second);
        assertThat(pace.intervalNanos(10 * second)).isEqualTo(TickPace.RESTING_NANOS);

        pace.noteChange(11 * second);
        assertThat(pace.intervalNanos(12 * second)).isEqualTo(TickPace.CALM_NANOS);

        pace.noteChange(16 * second);
        pace.noteChange(16 * second + 1);
        assertThat(pace.intervalNanos(16 * second + 1)).isEqualTo(TickPace.RESTING_NANOS);
    }
}
