package io.ticketing.app.console.fx;

import static org.assertj.core.api.Assertions.assertThat;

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

        assertThat(pace.intervalNanos(0)).isEqualTo(TickPace.HIDDEN_NANOS);
    }
}
