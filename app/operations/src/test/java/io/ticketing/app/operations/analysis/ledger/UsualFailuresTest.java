package io.ticketing.app.operations.analysis.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.series.TimeWindow;
import org.junit.jupiter.api.Test;

class UsualFailuresTest {
    private final UsualFailures usual = new UsualFailures();
    private long nanos;

    private void play(int minutes, int grants, int timeouts, int repeated) {
        for (int number = 0; number < 12 * minutes; number++) {
            Tally slot = new Tally();
            slot.add(Item.GRANTS, grants);
            slot.add(Item.TIMEOUTS, timeouts);
            slot.add(Item.REPEATED_TIMEOUTS, repeated);
            usual.learn(nanos, slot);
            nanos += Ledger.SLOT_NANOS;
        }
    }

    @Test
    void aSmallSampleErrsOnTheHighSide() {
        play(1, 5, 0, 0);
        assertThat(usual.highestLikelyShare()).isBetween(0.04, 0.05);

        play(60, 98, 2, 0);
        assertThat(usual.highestLikelyShare()).isBetween(0.0199, 0.0201);
    }

    @Test
    void oneMinuteInWhichEverythingFailsHardlyCounts() {
        play(60, 100, 0, 0);
        play(1, 0, 100, 0);

        assertThat(usual.highestLikelyShare()).isLessThan(0.002);
    }

    @Test
    void timeOutsOfClientsThatAskAgainAtOnceAreNoFailures() {
        play(60, 98, 2, 2);

        assertThat(usual.highestLikelyShare()).isLessThan(0.001);
    }

    @Test
    void theTimeOfAnIncidentIsLeftOut() {
        play(10, 100, 0, 0);
        usual.skipUntil(nanos + TimeWindow.HOUR.nanos());
        play(60, 97, 3, 0);

        assertThat(usual.highestLikelyShare()).isLessThan(0.001);
    }
}
