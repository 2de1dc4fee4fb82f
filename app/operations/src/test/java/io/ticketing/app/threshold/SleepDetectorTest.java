package io.ticketing.app.threshold;

import static io.ticketing.app.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SleepDetectorTest {
    private final SleepDetector wakefulness = new SleepDetector();

    @Test
    void afterASleepNothingIsJudgedUntilADeadConnectionIsKnownToBeDead() {
        long woke = 8 * 3_600 * SECOND;
        assertThat(wakefulness.isAwake(0)).isTrue();
        assertThat(wakefulness.isAwake(SECOND)).isTrue();

        assertThat(wakefulness.isAwake(woke)).isFalse();
        assertThat(wakefulness.isAwake(woke + 4 * SECOND)).isFalse();
        assertThat(wakefulness.isAwake(woke + 5 * SECOND)).isTrue();
        assertThat(wakefulness.isAwake(woke + 6 * SECOND)).isTrue();
    }

    @Test
    void aBusyMachineThatIsLateIsAwake() {
        assertThat(wakefulness.isAwake(0)).isTrue();
        assertThat(wakefulness.isAwake(4 * SECOND)).isTrue();
    }
}
